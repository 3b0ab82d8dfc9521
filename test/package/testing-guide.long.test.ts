/** Runs the tests that the testing guide and its examples show. */
import { expect, it } from 'vitest'
import {
  documentedCode,
  documentedExample,
  exampleFile,
  importWithSources,
} from '../conformance/documented-example.ts'

type Tests = Record<string, () => Promise<void>>

// This example registers its own tests.
await documentedExample('guides/testing', '## Testing a job')

it.each([
  ['the guide', 1, () => documentedExample<Tests>('guides/testing', '## Testing a failover')],
  ['failover.ts', 3, () => exampleFile<Tests>('testing/failover.ts')],
  ['lost-lock.ts', 1, () => exampleFile<Tests>('testing/lost-lock.ts')],
])('the failover tests in %s pass', async (_where, count, load) => {
  const tests = Object.values(await load())
  expect(tests).toHaveLength(count)
  for (const run of tests) await run()
})

it('the tests in failover.ts fail if the application does not check', async () => {
  const carelessly = (text: string): string => text.replace('leadership.isValid()', 'true')
  const tests = Object.values(await exampleFile<Tests>('testing/failover.ts', carelessly))
  expect(tests).toHaveLength(3)
  for (const run of tests)
    await expect(run()).rejects.toThrow(/after its lease had ended|the work on '.' is stuck/)
})

it('the test in lost-lock.ts fails if the work does not check its lock', async () => {
  const carelessly = (text: string): string => text.replace('lock.assertValid()', '')
  const [run] = Object.values(await exampleFile<Tests>('testing/lost-lock.ts', carelessly))
  await expect(run!()).rejects.toThrow("wrote 'accounts' with 1 after its lease had ended")
})

it('the failover test of the guide fails if its loop ignores the signal', async () => {
  const careless = documentedCode('guides/testing', '## Testing a failover').replace(
    '!signal.aborted',
    'true',
  )
  const [run] = Object.values(await importWithSources<Tests>('careless-failover', careless))
  await expect(run!()).rejects.toThrow('after its lease had ended')
})
