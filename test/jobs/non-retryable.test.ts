/** A job can say that its error is not worth a retry. */
import { expect, test } from 'vitest'
import { NonRetryableError, type JobRun } from '../../src/jobs/index.ts'
import { DAY_MS, recordIn, startNightly, THREE } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, testWorld } from './replicas.ts'

class CardDeclined extends NonRetryableError {
  override readonly name = 'CardDeclined'
}

const refused = new NonRetryableError('the key was refused', { cause: new Error('401') })

const newWorld = () => testWorld({ wallMs: THREE - 10_000, leaseMs: 30 * MINUTE_MS })

async function afterThree(work: (run: JobRun) => unknown) {
  const world = newWorld()
  const [a] = ['a', 'b'].map((id) =>
    startNightly(
      world,
      id,
      (replica) => (run) => Promise.resolve(replica.work()(run)).then(() => work(run)),
      { retries: 3 },
    ),
  )
  await world.pass(HOUR_MS)
  return { world, a: a!, attempts: () => world.runs.map(({ attempt }) => attempt) }
}

test.each<[string, (run: JobRun) => unknown, number[]]>([
  ['throws it', () => Promise.reject(refused), [1]],
  ['throws a subclass', () => Promise.reject(new CardDeclined('no funds')), [1]],
  ['passes it to fail()', (run) => run.fail(refused), [1]],
  [
    'throws it in a retry',
    ({ attempt }) => Promise.reject(attempt === 2 ? refused : new Error('503')),
    [1, 2],
  ],
  ['wraps it in another error', () => Promise.reject(new Error('sync', { cause: refused })), [1, 2, 3, 4]],
])('work that %s has failed after the expected attempts', async (_, work, expected) => {
  const { world, a, attempts } = await afterThree(work)
  expect(attempts()).toEqual(expected)
  expect(await recordIn(world, a)).toMatchObject({ outcome: 'failed', retryAt: null })
})

test('the record is that of a job without retries, so replicas of any release leave the run alone', async () => {
  const { world } = await afterThree(() => Promise.reject(refused))
  const plain = newWorld()
  for (const id of 'ab')
    startNightly(plain, id, () => () => Promise.reject(new Error(refused.message, refused)))
  await plain.pass(HOUR_MS)
  expect(world.store.memo('jobs.job.report')).toBe(plain.store.memo('jobs.job.report'))
})

test('an operator can retry the run, and the next tick runs as usual', async () => {
  const { world, a, attempts } = await afterThree(() => Promise.reject(refused))
  await world.settle(a.jobs.retry('report'), MINUTE_MS)
  await world.pass(DAY_MS)
  expect(attempts()).toEqual([1, 2, 1])
})

test('run() rejects with it at once', async () => {
  const world = newWorld()
  const running = world.start('a').jobs.run('report', THREE, () => Promise.reject(refused), { retries: 3 })
  await expect(world.settle(running, 100)).rejects.toBe(refused)
})
