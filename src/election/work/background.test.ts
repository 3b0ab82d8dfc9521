import { describe, expect, it } from 'vitest'
import { ScriptedArbiter, settle } from '../../../test/support/scripted-arbiter.ts'
import { memory, memorySpace } from '../../backends/memory.ts'
import { MandateError } from '../../errors.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { createElection } from '../election.ts'
import type { CandidateOptions } from '../options.ts'

function stage() {
  const clock = manualClock()
  const space = memorySpace({ clock })
  const events: string[] = []
  const errors: unknown[] = []
  const replica = (id: string, candidate: CandidateOptions = {}) => {
    const backend = memory({
      space,
      candidateId: id,
      onBackgroundFailure: ({ error }) => void errors.push(error),
    })
    const callbacks = {
      onElected: () => events.push(`${id} elected`),
      onLost: (reason: string) => events.push(`${id} ${reason}`),
    }
    return { backend, callbacks, election: createElection({ name: 'billing', backend, candidate }) }
  }
  return { clock, space, events, errors, replica }
}

describe('start()', () => {
  it('campaigns until close(), and keeps track of the leader', async () => {
    const { clock, space, events, replica } = stage()
    const [a, b] = [replica('a'), replica('b')]
    for (const { election, callbacks } of [a, b]) await settle(clock, election.start(callbacks))
    await clock.advanceAsync(5000)
    expect([a.election.state.type, b.election.state.type]).toEqual(['leading', 'waiting'])
    expect([a.election.leader?.id, b.election.leader?.id]).toEqual(['a', 'a'])
    space.disconnect(a.backend)
    await clock.advanceAsync(20_000)
    expect([a.election.state.type, a.election.leader]).toEqual(['failing', undefined])
    space.reconnect(a.backend)
    await clock.advanceAsync(20_000)
    expect(a.election.leader?.id).toBe('b')
    await settle(clock, b.election.close())
    await clock.advanceAsync(100)
    expect([b.election.state.type, b.election.leader]).toEqual(['closed', undefined])
    expect(events).toEqual(['a elected', 'a expired', 'b elected', 'b resigned', 'a elected'])
  })

  it('shows a leader and its standby the metadata that it has proclaimed', async () => {
    const { clock, replica } = stage()
    const [a, b] = [replica('a').election, replica('b').election]
    for (const election of [a, b]) await settle(clock, election.start())
    await settle(clock, a.leadership!.proclaim({ url: 'new' }))
    await clock.advanceAsync(100)
    expect([a.leader?.metadata, b.leader?.metadata]).toEqual([{ url: 'new' }, { url: 'new' }])
  })

  it('releases only after onLost has finished', async () => {
    const { clock, replica } = stage()
    const [a, b] = [replica('a').election, replica('b').election]
    await settle(clock, a.start({ onLost: () => pause(clock, 500) }))
    await settle(clock, b.start())
    void a.close()
    await clock.advanceAsync(499)
    expect(b.isLeader).toBe(false)
    await clock.advanceAsync(100)
    expect(b.isLeader).toBe(true)
  })

  it('resigns, cleans up and retries if onElected throws', async () => {
    const { clock, events, errors, replica } = stage()
    const { election, callbacks } = replica('a')
    const error = new Error('no queue')
    const onElected = () => (errors.length === 0 ? Promise.reject(error) : undefined)
    await settle(clock, election.start({ ...callbacks, onElected }))
    await clock.advanceAsync(100)
    expect(election.state).toMatchObject({ type: 'failing', reason: 'work', error })
    await clock.advanceAsync(1000)
    expect([election.isLeader, events, errors]).toEqual([true, ['a resigned'], [error]])
  })

  it('stays out of the election while isHealthy returns false', async () => {
    const { clock, events, replica } = stage()
    let isUp = true
    const { election, callbacks } = replica('a', { health: { isHealthy: () => isUp } })
    await settle(clock, election.start(callbacks))
    isUp = false
    await clock.advanceAsync(10_000)
    expect(events).toEqual(['a elected', 'a unhealthy'])
    expect(election.state).toMatchObject({ type: 'waiting', reason: 'unhealthy' })
  })

  it('resolves during an outage, and refuses a second call', async () => {
    const { clock, space, replica } = stage()
    const { election, backend } = replica('a')
    space.disconnect(backend)
    await settle(clock, election.start())
    await expect(election.start()).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    space.reconnect(backend)
    await clock.advanceAsync(20_000)
    expect(election.isLeader).toBe(true)
  })

  it('rejects with a refusal at the start', async () => {
    const { backend, failures } = new ScriptedArbiter()
    failures.push(new MandateError('UNAUTHORIZED', 'wrong password', { reason: 'login' }))
    await expect(createElection({ name: 'billing', backend }).start()).rejects.toMatchObject({
      code: 'UNAUTHORIZED',
    })
  })
})
