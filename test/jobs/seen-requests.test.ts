/** The requests of the dashboard's buttons, which name what their operator has seen. */
import { describe, expect, test } from 'vitest'
import { requestForJob } from '../../src/dashboard/actions/job-requests.ts'
import { createElection } from '../../src/election/election.ts'
import { remoteOperator } from '../../src/jobs/operations/operator.ts'
import { readJobs, readStoredJob } from '../../src/jobs/operations/read-jobs.ts'
import type { SeenRequest } from '../../src/jobs/operations/seen-request.ts'
import { checkedBackend } from '../../src/jobs/options.ts'
import {
  DAY_MS,
  failing,
  POLL_MS,
  slow,
  startNightly,
  THREE,
  worldBeforeThree,
  type WorkOf,
} from './nightly.ts'
import { HOUR_MS, MINUTE_MS } from './replicas.ts'

const { signal } = new AbortController()

/** A minute after the tick of three o'clock. */
async function afterThree(work?: WorkOf) {
  const world = worldBeforeThree()
  const replica = startNightly(world, 'a', work)
  await world.pass(MINUTE_MS)
  const backend = checkedBackend(world.backend('server'))
  /** What a page that is opened now would show and send. */
  const look = async () => {
    const [report] = (await world.settle(readJobs(backend, 'jobs', signal))).jobs
    const { tick, attempt, triggered, lastRequest = 0 } = report!
    const request = (type: SeenRequest['type']): SeenRequest =>
      type === 'trigger' ? { type, lastRequest } : { type, run: { tick, attempt, triggered } }
    const send = (type: SeenRequest['type']) =>
      requestForJob(world.backend('another server'), { name: 'jobs', job: 'report', ...request(type) })
    const press = (type: SeenRequest['type']) => world.settle(send(type), POLL_MS + 1000)
    return { ...report!, request, send, press }
  }
  /** Sends a request that stalls after its first look at the job, and returns a function that lets it continue. */
  const stalled = async (request: SeenRequest) => {
    const gate = Promise.withResolvers<void>()
    const operator = remoteOperator(backend, 'jobs', (name) => createElection({ name, backend }))
    const sending = operator.requestAsSeen('report', request, async () => {
      const record = await readStoredJob(backend, 'jobs.job.report', signal)
      await gate.promise
      return record
    })
    await world.pass(0)
    return () => {
      gate.resolve()
      return world.settle(sending, POLL_MS + 1000)
    }
  }
  return { world, replica, look, stalled }
}

describe('run now', () => {
  test('starts one run for a click that reaches ten servers, and another from the next page', async () => {
    const { world, look } = await afterThree()
    const page = await look()
    const answers = await world.settle(
      Promise.all(Array.from({ length: 10 }, () => page.send('trigger'))),
      20_000,
    )
    expect(answers.filter((refusal) => refusal === undefined)).toHaveLength(1)
    await world.pass(HOUR_MS)
    expect(await page.press('trigger')).toMatch(/another request/)
    expect(world.runs).toHaveLength(2)
    expect(await (await look()).press('trigger')).toBeUndefined()
    expect(world.runs).toHaveLength(3)
  })

  test('is refused if the run of its twin has come and gone while it waited', async () => {
    const { world, look, stalled } = await afterThree()
    const page = await look()
    const resume = await stalled(page.request('trigger'))
    await page.press('trigger')
    expect(world.space.arbiter.memos.get('jobs.jobs.controls')).toContain('"entries":[]')
    expect(await resume()).toMatch(/another request/)
    expect(world.runs).toHaveLength(2)
  })

  test('does not care about ticks, or about the requests for other jobs', async () => {
    const { world, replica, look } = await afterThree()
    const page = await look()
    replica.jobs.cron('sync', '0 5 1 6 *', () => undefined)
    await world.settle(replica.jobs.trigger('sync'), DAY_MS)
    expect(await page.press('trigger')).toBeUndefined()
  })

  test('shows as pending while no replica takes it, and does not return after a cancellation', async () => {
    const { world, replica, look } = await afterThree()
    await world.settle(replica.jobs.close())
    const page = await look()
    await page.press('trigger')
    expect(await look()).toMatchObject({ pending: 'trigger' })
    await world.settle(world.start('operator').jobs.cancel('report'))
    expect(await page.press('trigger')).toMatch(/another request/)
    expect(await look()).not.toHaveProperty('pending')
  })
})

describe('retry', () => {
  test('starts one attempt, although that fails at once and leaves the job as failed as before', async () => {
    const { world, look } = await afterThree(failing())
    const page = await look()
    expect([await page.press('retry'), await page.press('retry')]).toEqual([
      undefined,
      expect.stringMatching(/run again/),
    ])
    expect(world.runs.map(({ tick, attempt }) => [tick, attempt])).toEqual([
      [THREE, 1],
      [THREE, 2],
    ])
  })

  test('does not take back the cancellation of a later attempt, however late it is stored', async () => {
    const failsThenHangs: WorkOf = (replica) => (run) => (run.attempt === 1 ? failing() : slow)(replica)(run)
    const { world, look, stalled } = await afterThree(failsThenHangs)
    const page = await look()
    const resume = await stalled(page.request('retry'))
    await page.press('retry')
    await (await look()).press('cancel')
    expect(await resume()).toMatch(/run again/)
    expect(world.space.arbiter.memos.get('jobs.jobs.controls')).toContain(`"tick":${THREE}}`)
  })

  test('repeats a run whose only replica has died, once there is another', async () => {
    const { world, replica, look } = await afterThree(slow)
    replica.kill()
    await world.pass(MINUTE_MS)
    const page = await look()
    expect([await page.press('retry'), await page.press('retry')]).toEqual([
      undefined,
      expect.stringMatching(/already/),
    ])
    expect(await look()).toMatchObject({ outcome: 'interrupted', pending: 'retry' })
    startNightly(world, 'b')
    await world.pass(MINUTE_MS)
    expect(await look()).toMatchObject({ tick: THREE, attempt: 2, outcome: 'succeeded' })
  })
})

test('a dismissal neither covers a later failure, nor brings back one that was dismissed since', async () => {
  const { world, look } = await afterThree(failing())
  const yesterday = await look()
  await world.pass(DAY_MS)
  expect(await yesterday.press('dismiss')).toMatch(/run again/)
  expect(await look()).not.toHaveProperty('dismissedAt')
  await (await look()).press('dismiss')
  await yesterday.press('dismiss')
  expect(await look()).toHaveProperty('dismissedAt')
})

describe('cancel', () => {
  test.each(['tick', 'trigger'])(
    'stops the run of a %s, and spares the trigger that waits for it',
    async (kind) => {
      const { world, replica, look } = await afterThree(slow)
      if (kind === 'trigger') await world.settle(replica.jobs.trigger('report'), HOUR_MS)
      await world.settle(replica.jobs.trigger('report'), MINUTE_MS)
      const page = await look()
      expect(page).toMatchObject({ outcome: 'running', triggered: kind === 'trigger', pending: 'trigger' })
      expect([await page.press('cancel'), await page.press('cancel')]).toEqual([
        undefined,
        expect.any(String),
      ])
      await world.pass(2 * HOUR_MS)
      expect((await look()).history.slice(0, 2)).toMatchObject([
        { outcome: 'succeeded', triggered: true },
        { outcome: 'failed', stopReason: 'cancelled', tick: page.tick },
      ])
    },
  )

  test("spares the next night's run, and a later attempt at the same tick", async () => {
    const { world, look } = await afterThree(slow)
    const first = await look()
    await first.press('cancel')
    await (await look()).press('retry')
    const second = await look()
    expect(await first.press('cancel')).toMatch(/run again/)
    await world.pass(DAY_MS)
    expect(await second.press('cancel')).toMatch(/run again/)
    expect(await look()).toMatchObject({
      outcome: 'running',
      history: [{ attempt: 2, outcome: 'succeeded' }, {}],
    })
  })
})
