import { describe, expect, it } from 'vitest'
import { scene } from '../../test/support/database/scene.ts'
import { createElection, type Leadership } from '../index.ts'
import { createJobs } from '../jobs/index.ts'
import { createSpread } from '../spread/index.ts'
import { advanceUntil } from '../testing/manual-clock.ts'
import { testCluster } from '../testing/test-cluster.ts'
import { pause } from '../waiting/pause.ts'
import type { ElectionOptions } from './options.ts'

const LEASE_MS = 2000
const STOP_MS = 1.5 * LEASE_MS

type Work = (leadership: Pick<Leadership, 'lost'>) => Promise<void>

/** Each starts `work`, and returns its `close()`. */
const STARTS: Record<string, (options: ElectionOptions, work: Work) => () => Promise<void>> = {
  'an election': (options, work) => {
    const election = createElection(options)
    void election.start({ onElected: work })
    return election.close
  },
  'a spread': (options, work) => {
    const spread = createSpread(options)
    spread.setKeys(['acme'])
    void spread.lead((_, leadership) => work(leadership))
    return spread.close
  },
  jobs: (options, work) => {
    const jobs = createJobs({ ...options, drainMs: STOP_MS / 2, onInterrupted: 'repeat' })
    jobs.every('invoices', 86_400_000, work)
    return jobs.close
  },
}

describe.each(Object.entries(STARTS))('close() of %s', (_, start) => {
  /** Closes while the work runs, which then takes longer than a lease to stop. */
  async function closing(whenStopped: 'disconnect' | 'stay connected') {
    const cluster = testCluster({ leaseMs: LEASE_MS })
    const { clock } = cluster
    const a = cluster.process('a')
    let isWorking = false
    let stoppedAtMs = NaN
    const close = start({ name: 'shop', backend: a.backend, logger: false }, async ({ lost }) => {
      isWorking = true
      await lost
      await pause(clock, STOP_MS / 2 + 1)
      stoppedAtMs = clock.monotonicMs()
      if (whenStopped === 'disconnect') a.disconnect()
    })
    await cluster.until(() => isWorking)
    await cluster.advance(LEASE_MS)
    await cluster.run(close())
    const timeouts = a.failures.filter(({ during }) => during === "close of 'shop'")
    return { afterWorkMs: clock.monotonicMs() - stoppedAtMs, timeouts }
  }

  it('gives a silent store one lease after the work has ended, and says so', async () => {
    const { afterWorkMs, timeouts } = await closing('disconnect')
    expect(afterWorkMs).toBeGreaterThanOrEqual(LEASE_MS)
    expect(afterWorkMs).toBeLessThan(LEASE_MS + 50)
    expect(timeouts).toMatchObject([{ error: { code: 'TIMEOUT', details: { afterMs: LEASE_MS } } }])
  })

  it('does not wait for the requests that are queued for a silent database', async () => {
    const { clock, start: startProcess, within } = scene()
    const a = startProcess('a', LEASE_MS)
    const stopped = Promise.withResolvers<void>()
    let isWorking = false
    const close = start({ name: 'shop', backend: a.backend, logger: false }, async ({ lost }) => {
      isWorking = true
      await lost
      stopped.resolve()
    })
    expect(await advanceUntil(clock, () => isWorking, 60_000)).toBe(true)
    a.fate = () => ({ losesReply: true })
    const closed = close()
    await within(STOP_MS, stopped.promise)
    await expect(within(LEASE_MS + 50, closed)).resolves.toBeUndefined()
  })

  it('does not give up on a store that answers', async () => {
    expect((await closing('stay connected')).timeouts).toEqual([])
  })
})
