import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { createElection as createRealElection } from '../../index.ts'
import { ScriptedArbiter, settle } from '../../../test/support/scripted-arbiter.ts'
import { memory, memorySpace } from '../../backends/memory.ts'
import { MandateError } from '../../errors.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { createElection } from '../election.ts'
import type { CandidateOptions } from '../options.ts'

function stage(candidate: CandidateOptions = {}) {
  const clock = manualClock()
  const space = memorySpace({ clock })
  const backend = memory({ space, candidateId: 'a', onBackgroundFailure: () => undefined })
  const create = () => createElection({ name: 'reindex', backend, candidate })
  return { clock, space, backend, create, election: create() }
}

describe('tryLead()', () => {
  it('skips simultaneous calls in one process, on the same election object or another', async () => {
    const { clock, election, create } = stage()
    const calls = [election, election, create()].map((each) => each.tryLead(() => 1))
    const skipped = { ran: false, leader: { id: 'a' } }
    expect(await settle(clock, Promise.all(calls))).toMatchObject([{ ran: true, value: 1 }, skipped, skipped])
  })

  it('skips while an earlier call in this process works', async () => {
    const { clock, election, create } = stage()
    const outer = election.tryLead(async () => [
      await election.tryLead(() => 1),
      await create().tryLead(() => 1),
    ])
    expect(await settle(clock, outer)).toMatchObject({ value: [{ ran: false }, { ran: false }] })
  })

  it('skips until the work of an earlier call in this process has stopped, even if that has lost', async () => {
    const { clock, election, create } = stage()
    let second: unknown
    const first = election.tryLead(async (leadership) => {
      void leadership.resign()
      await leadership.lost
      second = await create().tryLead(() => 1)
    })
    await settle(clock, Promise.allSettled([first]))
    expect(second).toMatchObject({ ran: false, leader: { id: 'a' } })
    expect(
      await settle(
        clock,
        create().tryLead(() => 2),
      ),
    ).toEqual({ ran: true, value: 2 })
  })

  it('makes its own attempt if a simultaneous call is cancelled', async () => {
    const { clock, election } = stage()
    const calls = [election.tryLead(() => 1, { signal: AbortSignal.abort() }), election.tryLead(() => 2)]
    expect(await settle(clock, Promise.allSettled(calls))).toMatchObject([
      { reason: { code: 'CANCELLED' } },
      { value: { ran: true, value: 2 } },
    ])
  })

  it('rejects with any error of the work, and releases', async () => {
    const { clock, election } = stage()
    const error = new MandateError('DUPLICATE_ID', 'from another election', { id: 'x' })
    await expect(
      settle(
        clock,
        election.tryLead(() => Promise.reject(error)),
      ),
    ).rejects.toBe(error)
    expect(await settle(clock, election.current())).toEqual({ type: 'vacant' })
  })

  it.each(['LEADERSHIP_LOST', 'CANCELLED', 'CLOSED'] as const)(
    'rejects with %s if that aborts the work',
    async (code) => {
      const { clock, space, backend, election } = stage()
      const stop = new AbortController()
      const interrupt = {
        LEADERSHIP_LOST: () => space.disconnect(backend),
        CANCELLED: () => stop.abort(),
        CLOSED: () => void election.close(),
      }
      clock.setTimer(500, interrupt[code])
      const trying = election.tryLead(({ lost }) => lost, { signal: stop.signal })
      await expect(settle(clock, trying)).rejects.toMatchObject({ code })
    },
  )

  it.each([false, true])('rejects if the store is unreachable (has worked before: %s)', async (hasWorked) => {
    const { clock, space, backend, election } = stage()
    if (hasWorked)
      await settle(
        clock,
        election.tryLead(() => 1),
      )
    space.disconnect(backend)
    await expect(
      settle(
        clock,
        election.tryLead(() => 1),
      ),
    ).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  })

  it('runs only if the candidate is healthy', async () => {
    let isUp = true
    const { clock, election } = stage({ health: { isHealthy: () => isUp } })
    const attempt = () =>
      settle(
        clock,
        election.tryLead(() => 1),
      )
    expect(await attempt()).toMatchObject({ ran: true })
    isUp = false
    await expect(attempt()).rejects.toMatchObject({ code: 'NOT_LEADER' })
    isUp = true
    expect(await attempt()).toMatchObject({ ran: true })
  })

  it('waits while the store lets nobody lead, as a database does after a restart', async () => {
    const arbiter = new ScriptedArbiter()
    const trying = createElection({ name: 'reindex', backend: arbiter.backend }).tryLead(() => 1)
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.on.waiting()
    arbiter.observers[0]!.vacant()
    await arbiter.clock.advanceAsync(60_000)
    arbiter.candidacy.win(1n)
    expect(await trying).toEqual({ ran: true, value: 1 })
    expect(arbiter.observers).toEqual([])
  })
})

it.each(['tryLead', 'tryCampaign'] as const)(
  'a loop of %s() lets the work of its own process finish',
  async (call) => {
    const lock = createRealElection({ name: 'lock', backend: memory(), logger: false })
    let hasFinished = false
    const holding = lock.tryLead(() => sleep(5).then(() => (hasFinished = true)))
    const deadline = performance.now() + 3000
    // oxlint-disable-next-line no-unmodified-loop-condition -- the work sets it
    while (!hasFinished && performance.now() < deadline)
      await (call === 'tryLead' ? lock.tryLead(() => 0) : lock.tryCampaign())
    expect(hasFinished).toBe(true)
    await holding
    await lock.close()
  },
)
