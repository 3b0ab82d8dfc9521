/** Replicas of both releases trigger jobs throughout a rolling deploy, and no call may fail. */
import { setTimeout as sleep } from 'node:timers/promises'
import { beforeAll, it } from 'vitest'
import { peerIds } from '../cli/cluster.ts'
import { Deployment, SLOWLY, YEARLY, type Replica } from './deployment.ts'
import { built, checkout, previousVersion, type Build } from './releases.ts'
import { storesOf, TEST_OPTIONS } from './stores.ts'

const JOBS = ['sync', 'export', 'mail']
/** Each of the three replicas makes ten calls a second. `TRIGGER_SECONDS` lengthens each step of the deploy. */
const INTERVAL_MS = 100
const STEP_MS = 1000 * Number(process.env['TRIGGER_SECONDS'] ?? 2)

let release: Build
beforeAll(async () => void (release = await built(previousVersion)))

it.for(storesOf(previousVersion).filter((store) => store === 'postgres' || store === 'redis'))(
  'no trigger of either release fails or is lost during a rolling deploy on %s',
  TEST_OPTIONS,
  async (store, { expect, onTestFinished }) => {
    const deployment = await Deployment.on(store)
    onTestFinished(() => deployment.close())
    const failures: string[] = []
    const latestCalls = new Map<string, number>()
    let calls = 0

    async function start(build: Build, index: number): Promise<Replica> {
      const replica = deployment.start(build, peerIds[index]!)
      for (const job of JOBS) await replica.call('cron', job, YEARLY)
      return replica
    }

    async function keepTriggering(replica: Replica, until: AbortSignal): Promise<void> {
      const answers: Promise<unknown>[] = []
      for (; !until.aborted; await sleep(2 * INTERVAL_MS * Math.random())) {
        const job = JOBS[calls++ % JOBS.length]!
        latestCalls.set(job, Date.now())
        answers.push(replica.call('control', 'trigger', job).catch((error) => failures.push(String(error))))
      }
      await Promise.all(answers)
    }

    const running = await Promise.all(peerIds.map((_, index) => start(release, index)))
    for (const index of running.keys()) {
      expect(await running[index]!.stop('SIGTERM')).toBe(0)
      running[index] = await start(checkout, index)
      const step = AbortSignal.timeout(STEP_MS)
      await Promise.all(running.map((replica) => keepTriggering(replica, step)))
    }

    expect(failures, `of ${calls} calls`).toEqual([])
    const runsSoFar = () => deployment.replicas.flatMap((replica) => replica.reports('run'))
    // A record's `startedAt` may precede a call that has joined its trigger, so this asks when the work itself began.
    for (const [job, calledAt] of latestCalls) {
      const beganAt = () => Math.max(...runsSoFar().flatMap((run) => (run.job === job ? run.beganAt : [])))
      await expect.poll(beganAt, SLOWLY).toBeGreaterThanOrEqual(calledAt)
    }
    const runs = runsSoFar().map(({ tick }) => tick)
    expect(runs).toEqual([...new Set(runs)])
    expect(deployment.logs).not.toContain('did not accept')
  },
)
