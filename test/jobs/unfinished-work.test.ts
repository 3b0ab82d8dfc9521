import { ChildProcess } from 'node:child_process'
import { of } from 'rxjs'
import { expect, test } from 'vitest'
import { passUntil, recordIn, startNightly, THREE, worldBeforeThree } from './nightly.ts'
import { MINUTE_MS, START, testWorld } from './replicas.ts'

async function recordAfter(work: () => unknown) {
  const world = worldBeforeThree()
  const a = startNightly(world, 'a', () => work, { retries: 3 })
  await passUntil(world, THREE + 5 * MINUTE_MS)
  return recordIn(world, a)
}

test.each<[string, () => unknown, string]>([
  [
    'a generator',
    function* () {
      yield 1
    },
    'for await',
  ],
  [
    'an async generator',
    async function* () {
      yield 1
    },
    'for await',
  ],
  ['an Observable', () => of(1), 'lastValueFrom'],
  ['a promise of an Observable', async () => of(1), 'lastValueFrom'],
  ['a child process that has not ended', () => new ChildProcess(), 'promisify(execFile)'],
])('a run that returns %s fails, says what to await, and is not retried', async (_, work, advice) => {
  expect(await recordAfter(work)).toMatchObject({
    outcome: 'failed',
    error: expect.stringContaining(advice),
    attempt: 1,
    retryAt: null,
  })
})

test.each<[string, unknown]>([
  ['a child process that has ended', Object.assign(new ChildProcess(), { exitCode: 0 })],
  ['a client that can subscribe', { subscribe: () => undefined }],
  ['the keys of a map', new Map().keys()],
  ['null', null],
])('a run that returns %s succeeds', async (_, result) => {
  expect((await recordAfter(() => result)).outcome).toBe('succeeded')
})

test.each<[string, number, () => unknown]>([
  ['pending promises', 1, () => [Promise.resolve(), new Promise(() => undefined)]],
  ['lazy queries', 1, () => [Object.defineProperty({}, 'then', { value: () => expect.unreachable() })]],
  ['promises that have settled', 0, () => [Promise.resolve('<pending>')]],
  ['rows', 0, () => [{ id: 1 }, null]],
])('runs that return a list of %s succeed, with %i warnings in all', async (_, count, work) => {
  const world = testWorld()
  const a = world.start('a')
  a.jobs.every('report', MINUTE_MS, work)
  await world.pass(2.5 * MINUTE_MS)
  expect((await recordIn(world, a)).counts).toMatchObject({ succeeded: 3, failed: 0 })
  expect(world.advice).toEqual(Array(count).fill(expect.stringMatching(/job 'report'.*Promise\.all/)))
})

test('run() hands an Observable to its caller, with a warning', async () => {
  const world = testWorld()
  const { jobs } = world.start('a')
  const result = of(1)
  expect(
    await world.settle(
      jobs.run('report', START, () => result),
      100,
    ),
  ).toBe(result)
  expect((await world.settle(jobs.last('report')))?.outcome).toBe('succeeded')
  expect(world.advice).toEqual([expect.stringMatching(/job 'report'.*lastValueFrom/)])
})
