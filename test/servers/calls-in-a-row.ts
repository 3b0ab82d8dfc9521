/** A process that enters an election again right after its release, alone and beside candidates that wait. */
import { expect, it, onTestFinished } from 'vitest'
import type { DatabaseOptions } from '../../src/backends/database/define-database.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { createElection } from '../../src/election/election.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { manualClock } from '../../src/testing/manual-clock.ts'

const SLOWLY = { timeout: 60_000 }

export type Connect = (options: DatabaseOptions) => Backend

/** Repeats `call` without a pause, until the returned function is called. */
function keepCalling(call: () => Promise<unknown>): () => Promise<void> {
  const stop = new AbortController()
  const calling = (async () => {
    while (!stop.signal.aborted) await call()
  })()
  return () => (stop.abort(), calling)
}

export function playCallsInARow(storeOf: (prefix: string) => Promise<Connect>): void {
  it('tryLead() and trigger() wait for no timer if no other candidate waits', async () => {
    // This clock stands still, so a call that paused would never end.
    const backend = (await storeOf('in_a_row'))({ clock: manualClock({ wallMs: Date.now() }) })
    onTestFinished(() => backend.close())
    const election = createElection({ name: 'reindex', backend })
    const jobs = createJobs({ name: 'shop', backend, timezone: 'UTC', logger: false })
    let runs = 0
    for (let call = 0; call < 5; call++) {
      expect(await election.tryLead(() => call)).toEqual({ ran: true, value: call })
      jobs.cron(`job-${call}`, '0 0 29 2 *', () => void runs++)
    }
    for (let call = 0; call < 5; call++)
      await expect.poll(() => jobs.last(`job-${call}`), SLOWLY).toBeDefined()
    for (let call = 0; call < 5; call++) await jobs.trigger(`job-${call}`)
    await expect.poll(() => runs, SLOWLY).toBe(5)
  })

  it('candidates lead beside a process that calls tryLead() without a pause', async () => {
    const connect = await storeOf('beside_calls')
    const electionOf = (id: string) => {
      const backend = connect({})
      onTestFinished(() => backend.close())
      return createElection({ name: 'reindex', backend, candidate: { id } })
    }
    const eager = electionOf('eager')
    let terms = 0
    const stop = keepCalling(() => eager.tryLead(() => terms++))
    await expect.poll(() => terms, SLOWLY).toBeGreaterThan(3)
    const led: string[] = []
    for (const id of 'abc') void electionOf(id).lead(() => void led.push(id))
    await expect.poll(() => led.toSorted(), SLOWLY).toEqual(['a', 'b', 'c'])
    await stop()
  })

  it('an operator pauses a job beside a process that changes the controls without a pause', async () => {
    const connect = await storeOf('beside_controls')
    const [eager, operator] = ['eager', 'operator'].map((id) => {
      const backend = connect({})
      onTestFinished(() => backend.close())
      return createJobs({ name: 'shop', backend, candidate: { id }, logger: false })
    })
    for (const job of ['busy', 'report']) await operator!.run(job, Date.now(), () => undefined)
    const stop = keepCalling(() => eager!.pause('busy').then(() => eager!.resume('busy')))
    for (let call = 0; call < 3; call++)
      await operator!.resume('report').then(() => operator!.pause('report'))
    await stop()
    expect((await eager!.last('report'))?.pausedAt).toBeTypeOf('number')
  })
}
