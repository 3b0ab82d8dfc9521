/** The requests of the dashboard's buttons, which name what their operator has seen. */
import { describe, expect, test } from 'vitest'
import { requestForJob } from '../../src/dashboard/actions/job-requests.ts'
import { createElection } from '../../src/election/election.ts'
import type { CronOptions } from '../../src/jobs/index.ts'
import { remoteOperator } from '../../src/jobs/operations/operator.ts'
import { readJobs, readStoredJob } from '../../src/jobs/operations/read-jobs.ts'
import type { RequestOutcome, SeenRequest } from '../../src/jobs/operations/seen-request.ts'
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

const inWords = (outcome: RequestOutcome): string => (outcome.is === 'refused' ? outcome.why : outcome.is)

/** A minute after the tick of three o'clock. */
async function afterThree(work?: WorkOf, options?: CronOptions) {
  const world = worldBeforeThree()
  const replica = startNightly(world, 'a', work, options)
  await world.pass(MINUTE_MS)
  const backend = checkedBackend(world.backend('server'))
  /** What a page that is opened now would show and send. */
  const look = async () => {
    const [report] = (await world.settle(readJobs(backend, 'jobs', signal))).jobs
    const { tick, attempt, triggered, lastRequest = 0, lastAct = 0 } = report!
    const request = (type: SeenRequest['type'], requestId?: string): SeenRequest => {
      if (type === 'pause' || type === 'resume') return { type, lastAct, requestId }
      if (type === 'trigger' || type === 'withdraw') return { type, lastAct, requestId, lastRequest }
      return { type, lastAct, requestId, run: { tick, attempt, triggered } }
    }
    const send = (type: SeenRequest['type'], requestId?: string) =>
      requestForJob(world.backend('another server'), {
        name: 'jobs',
        job: 'report',
        ...request(type, requestId),
      }).then(inWords)
    const press = (type: SeenRequest['type'], requestId?: string) =>
      world.settle(send(type, requestId), POLL_MS + 1000)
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
      return world.settle(sending.then(inWords), POLL_MS + 1000)
    }
  }
  return { world, replica, look, stalled }
}

describe('two operators', () => {
  const OF_A_FAILURE = ['retry', 'dismiss', 'trigger', 'pause'] as const

  test.each(OF_A_FAILURE)('after a %s, no button of an older page changes anything', async (first) => {
    const { world, look } = await afterThree(failing(1))
    const stale = await look()
    expect(await (await look()).press(first)).toBe('done')
    await world.pass(HOUR_MS)
    const controls = world.store.memo('jobs.jobs.controls')
    for (const type of OF_A_FAILURE) expect(await stale.press(type), type).toMatch(/^another operator has/)
    expect(world.store.memo('jobs.jobs.controls')).toBe(controls)
  })

  test("an old Resume does not end a colleague's later pause, even if that colleague's clock is behind", async () => {
    const { world, look } = await afterThree()
    await (await look()).press('pause')
    const stale = await look()
    const colleague = world.start('colleague')
    colleague.skewMs = -HOUR_MS
    await world.settle(colleague.jobs.resume('report'), 1000)
    await world.settle(colleague.jobs.pause('report'), 1000)
    expect(await stale.press('resume')).toBe('another operator has paused the job since')
    expect((await look()).pausedAt).not.toBeNull()
  })

  test('a trigger from the command line counts as an act', async () => {
    const { world, look } = await afterThree()
    const stale = await look()
    const backend = checkedBackend(world.backend('shell'))
    const operator = remoteOperator(backend, 'jobs', (name) => createElection({ name, backend }))
    await world.settle(operator.trigger('report'), MINUTE_MS)
    expect(await stale.press('pause')).toBe('another operator has asked for a new run since')
  })

  test("ticks and the application's triggers refuse neither a pause nor a resume", async () => {
    const { world, replica, look } = await afterThree()
    for (const type of ['pause', 'resume'] as const) {
      const page = await look()
      await world.settle(replica.jobs.trigger('report'), DAY_MS)
      expect(await page.press(type)).toBe('done')
    }
  })

  test('the controls keep few acts, and a pause still counts after its act has given way', async () => {
    const { world, replica, look } = await afterThree()
    const stale = await look()
    await (await look()).press('pause', 'first')
    for (let n = 0; n < 60; n++) {
      replica.jobs.cron(`sync-${n}`, '0 5 1 6 *', () => undefined)
      await world.settle(replica.jobs.pause(`sync-${n}`), 100)
    }
    expect(world.store.memo('jobs.jobs.controls')?.match(/"act"/g)).toHaveLength(50)
    expect(await stale.press('trigger')).toBe('another operator has paused the job since')
  })
})

test.each(['trigger', 'retry', 'dismiss', 'pause'] as const)(
  'a %s that is sent again learns that it was stored, even after a colleague has acted',
  async (type) => {
    const { world, replica, look } = await afterThree(failing())
    const page = await look()
    expect(await page.press(type, 'mine')).toBe('done')
    await world.settle(replica.jobs.resume('report'), HOUR_MS)
    const runs = world.runs.length
    expect(await page.press(type, 'mine')).toBe('done-before')
    expect(await page.press(type, 'another')).toMatch(/another operator/)
    expect([world.runs.length, (await look()).pausedAt]).toEqual([runs, null])
  },
)

test.each(['trigger', 'retry'] as const)('a %s that waits for a replica can be withdrawn', async (type) => {
  const { world, replica, look } = await afterThree(failing())
  await world.settle(replica.jobs.close())
  await (await look()).press(type)
  expect(await (await look()).press('withdraw')).toBe('done')
  startNightly(world, 'b')
  await world.pass(HOUR_MS)
  expect(world.runs).toHaveLength(1)
  expect(await (await look()).press(type)).toBe('done')
  expect(world.runs).toHaveLength(2)
})

describe('run now', () => {
  test('starts one run for a click that reaches ten servers, and another from the next page', async () => {
    const { world, look } = await afterThree()
    const page = await look()
    const answers = await world.settle(
      Promise.all(Array.from({ length: 10 }, () => page.send('trigger'))),
      20_000,
    )
    expect(answers.filter((answer) => answer === 'done')).toHaveLength(1)
    await world.pass(HOUR_MS)
    expect(await page.press('trigger')).toMatch(/another operator/)
    expect(world.runs).toHaveLength(2)
    expect(await (await look()).press('trigger')).toBe('done')
    expect(world.runs).toHaveLength(3)
  })

  test('is refused if the run of its twin has come and gone while it waited', async () => {
    const { world, look, stalled } = await afterThree()
    const page = await look()
    const resume = await stalled(page.request('trigger'))
    await page.press('trigger')
    expect(world.space.arbiter.memos.get('jobs.jobs.controls')).not.toContain('"type":"trigger"')
    // As by a replica of 0.12.0, which keeps no acts.
    world.space.arbiter.memos.set('jobs.jobs.controls', '{"lastId":0,"entries":[]}')
    expect(await resume()).toMatch(/another request/)
    expect(world.runs).toHaveLength(2)
  })

  test('does not care about ticks, or about the requests for other jobs', async () => {
    const { world, replica, look } = await afterThree()
    const page = await look()
    replica.jobs.cron('sync', '0 5 1 6 *', () => undefined)
    await world.settle(replica.jobs.trigger('sync'), DAY_MS)
    expect(await page.press('trigger')).toBe('done')
  })

  test('shows as pending while no replica takes it, and does not return after a cancellation', async () => {
    const { world, replica, look } = await afterThree()
    await world.settle(replica.jobs.close())
    const page = await look()
    await page.press('trigger')
    expect(await look()).toMatchObject({ pending: 'trigger' })
    await world.settle(world.start('operator').jobs.cancel('report'))
    expect(await page.press('trigger')).toMatch(/another operator/)
    expect(await look()).not.toHaveProperty('pending')
  })
})

describe('retry', () => {
  test('starts one attempt, although that fails at once and leaves the job as failed as before', async () => {
    const { world, look } = await afterThree(failing())
    const page = await look()
    expect([await page.press('retry'), await page.press('retry')]).toEqual([
      'done',
      expect.stringMatching(/retried the job/),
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
    expect(await resume()).toMatch(/cancelled its run/)
    expect(world.space.arbiter.memos.get('jobs.jobs.controls')).toContain(`"tick":${THREE}}`)
  })

  test('repeats a run whose only replica has died, once there is another', async () => {
    const { world, replica, look } = await afterThree(slow)
    replica.kill()
    await world.pass(MINUTE_MS)
    const page = await look()
    expect([await page.press('retry'), await page.press('retry')]).toEqual([
      'done',
      expect.stringMatching(/retried the job/),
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
  test('spares a later attempt that has begun by itself', async () => {
    const failsLate: WorkOf = (replica) => (run) =>
      Promise.resolve(slow(replica)(run)).then(() => Promise.reject(new Error('late')))
    const { world, look } = await afterThree(failsLate, { retries: 1 })
    const page = await look()
    await world.pass(1.5 * HOUR_MS)
    expect(await look()).toMatchObject({ outcome: 'running', attempt: 2 })
    expect(await page.press('cancel')).toMatch(/run again/)
  })

  test("is not refused by the application's triggers", async () => {
    const { world, replica, look } = await afterThree(slow)
    const page = await look()
    await world.settle(replica.jobs.trigger('report'), MINUTE_MS)
    expect(await page.press('cancel')).toBe('done')
  })

  test.each(['tick', 'trigger'])(
    'stops the run of a %s, and spares the trigger that waits for it',
    async (kind) => {
      const { world, replica, look } = await afterThree(slow)
      if (kind === 'trigger') await world.settle(replica.jobs.trigger('report'), HOUR_MS)
      await world.settle(replica.jobs.trigger('report'), MINUTE_MS)
      const page = await look()
      expect(page).toMatchObject({ outcome: 'running', triggered: kind === 'trigger', pending: 'trigger' })
      expect([await page.press('cancel'), await page.press('cancel')]).toEqual([
        'done',
        expect.stringMatching(/cancelled its run/),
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
    expect(await first.press('cancel')).toMatch(/retried the job/)
    await world.pass(DAY_MS)
    expect(await second.press('cancel')).toMatch(/run again/)
    expect(await look()).toMatchObject({
      outcome: 'running',
      history: [{ attempt: 2, outcome: 'succeeded' }, {}],
    })
  })
})
