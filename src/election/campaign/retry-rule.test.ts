import { describe, expect, it } from 'vitest'
import { ScriptedArbiter, settle } from '../../../test/support/scripted-arbiter.ts'
import { MandateError } from '../../errors.ts'
import { createElection } from '../election.ts'

const refused = new MandateError('UNAUTHORIZED', 'wrong password', { reason: 'login' })
const invalid = new MandateError('INVALID_OPTIONS', 'no such database', { option: 'database' })

async function standby() {
  const arbiter = new ScriptedArbiter()
  const { backend, clock } = arbiter
  const election = createElection({ name: 'billing', backend })
  const leading = election.lead(() => 'done')
  await clock.advanceAsync(0)
  arbiter.candidacy.on.waiting()
  return { arbiter, backend, clock, election, leading }
}

describe('before a backend has worked', () => {
  it('lead() rejects with a refusal, and the state keeps it', async () => {
    const { backend, failures } = new ScriptedArbiter()
    const election = createElection({ name: 'billing', backend })
    failures.push(refused)
    await expect(election.lead(() => 'done')).rejects.toBe(refused)
    expect(election.state).toMatchObject({ type: 'failing', reason: 'backend', error: refused })
  })

  it('credentials that may only read still fail a candidate', async () => {
    const { backend, clock, failures, observers } = new ScriptedArbiter()
    const election = createElection({ name: 'billing', backend })
    const reading = election.current()
    await clock.advanceAsync(0)
    observers[0]!.vacant()
    await reading
    failures.push(refused)
    await expect(election.lead(() => 'done')).rejects.toBe(refused)
  })
})

describe('after a backend has worked', () => {
  it.each([refused, invalid])(
    'a standby reports and retries $code, and is failing meanwhile',
    async (error) => {
      const { arbiter, clock, election, leading } = await standby()
      const since = clock.wallMs()
      arbiter.candidacy.on.ended({ reason: 'refused', cause: error })
      await clock.advanceAsync(1000)
      arbiter.failures.push(error, error)
      arbiter.candidacy.on.ended({ reason: 'session-lost' })
      await clock.advanceAsync(5000)
      expect(election.state).toMatchObject({ type: 'failing', reason: 'backend', since, error })
      expect(arbiter.reports.map((report) => report.error)).toEqual([error, error, error])
      arbiter.candidacy.on.waiting()
      expect(election.state).toMatchObject({ type: 'waiting', reason: 'standby' })
      arbiter.candidacy.win(1n)
      expect(await leading).toBe('done')
      expect(election.state.type).toBe('idle')
    },
  )

  it('a new election retries a refused login, but not its own invalid request', async () => {
    const { arbiter, backend, clock } = await standby()
    arbiter.failures.push(refused, invalid)
    const other = createElection({ name: 'other', backend, candidate: { id: 'other' } })
    await expect(
      settle(
        clock,
        other.lead(() => 'done'),
      ),
    ).rejects.toBe(invalid)
  })

  it('an observer yields a refusal as unknown, and recovers', async () => {
    const { arbiter, clock, election } = await standby()
    arbiter.failures.push(refused)
    const states = election.observe()[Symbol.asyncIterator]()
    expect((await states.next()).value).toMatchObject({ type: 'unknown', cause: refused })
    await clock.advanceAsync(1000)
    arbiter.observers[0]!.vacant()
    expect((await states.next()).value).toEqual({ type: 'vacant' })
  })

  it('a candidate whose id another process uses still ends', async () => {
    const { arbiter, leading } = await standby()
    const cause = new MandateError('DUPLICATE_ID', 'taken', { id: 'me' })
    arbiter.candidacy.on.ended({ reason: 'refused', cause })
    await expect(leading).rejects.toBe(cause)
  })
})
