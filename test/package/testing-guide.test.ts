/** Runs the tests that the testing guide and its examples show. */
import { expect, it } from 'vitest'
import { documentedExample, exampleFile } from '../conformance/documented-example.ts'

type Tests = Record<string, () => Promise<void>>

// This example registers its own tests.
await documentedExample('guides/testing', '## Testing a job')

it.each([
  ['the guide', 1, () => documentedExample<Tests>('guides/testing', '## Testing a failover')],
  ['failover.ts', 3, () => exampleFile<Tests>('testing/failover.ts')],
  ['manual-clock.ts', 1, () => exampleFile<Tests>('testing/manual-clock.ts')],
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
