/** A program can tell why a request was refused, although the code is INVALID_OPTIONS in each case. */
import { expect, test } from 'vitest'
import { startNightly } from './nightly.ts'
import { testWorld } from './replicas.ts'

test.each([
  ['trigger', 'typo', 'unknown-job'],
  ['pause', 'typo', 'unknown-job'],
  ['retry', 'typo', 'unknown-job'],
  ['retry', 'report', 'nothing-to-retry'],
  ['trigger', '', 'invalid-input'],
] as const)("%s('%s') is refused with the kind %s", async (request, job, kind) => {
  const world = testWorld()
  const { jobs } = startNightly(world, 'a')
  await expect(world.settle(jobs[request](job), 1000)).rejects.toMatchObject({
    code: 'INVALID_OPTIONS',
    kind,
    details: { option: 'job' },
  })
})
