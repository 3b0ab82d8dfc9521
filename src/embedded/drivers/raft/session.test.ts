import { describe, expect, it } from 'vitest'
import type { GatewayLinkEvents } from '../../cluster/wire/gateway-link.ts'
import type { GatewayMessage, HolderMessage } from '../../cluster/wire/messages.ts'
import type { RequestResult } from '../../protocols/registry/types.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import type { Claim, SessionEvents } from '../../../runtime/session/store-driver.ts'
import { RaftSession } from './session.ts'

const microtasks = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await Promise.resolve()
}

/** A session whose gateway the test plays. The only voter answers each keepalive. */
function openSession(
  seed = 1,
  known?: { readonly voters: readonly string[] | null; readonly areFirst: boolean },
) {
  const { voters, areFirst } = known ?? { voters: ['a'], areFirst: true }
  const story: string[] = []
  /** The requests of each batch that was sent. */
  const batches: string[] = []
  let events!: GatewayLinkEvents
  const emit = (message: GatewayMessage): Promise<void> => {
    events.message(message)
    return microtasks()
  }
  const received = (message: HolderMessage): void => {
    if (message.type === 'batch') batches.push(message.requests.map(({ type }) => type).join(' '))
    if (message.type !== 'keepalive') return
    const { session, epoch, sequence } = message
    const ack = { type: 'keepalive-ack', session, epoch, sequence, voter: 'a', voterIncarnation: 1 } as const
    queueMicrotask(() => void emit({ type: 'support', message: ack }))
  }
  const on: SessionEvents = {
    renewed: () => void (known !== undefined && story.push('renewed')),
    ended: (reason) => void story.push(`ended ${reason}`),
    handoverRequested: () => Promise.resolve(undefined),
  }
  const session = new RaftSession({
    leaseMs: 1_000,
    maxClockDrift: 0.001,
    tickMs: 1,
    heartbeatMs: 100,
    on,
    cluster: 'c',
    voters,
    candidateId: 's',
    env: { clock: manualClock(), random: seededRandom(seed), report: () => undefined },
    connect: (on) => {
      events = on
      return { host: null, beats: false, send: received, change: () => undefined, close: () => undefined }
    },
  })
  const key = session.ticket().session
  events.up()
  const state = { epoch: 1, number: 0, results: [], holds: [], waits: [] }
  events.message({ type: 'opened', session: key, scope: 'c', voters: ['a'], areFirst, state })
  const campaign = (name: string) => {
    const cancelled = new AbortController()
    const claim: Claim = {
      election: 'e',
      exclusivity: 'time',
      priority: 0,
      metadata: {},
      signal: cancelled.signal,
      waiting: () => void story.push(`${name} waits`),
      lost: (reason) => void story.push(`${name} lost ${reason}`),
      renewed: () => undefined,
      rankChanged: () => undefined,
    }
    session.acquire(claim).then(
      (token) => story.push(`${name} won ${token}`),
      () => undefined,
    )
    return { claim, cancel: () => cancelled.abort() }
  }
  const answer = (number: number, ...results: readonly RequestResult[]): Promise<void> =>
    emit({ type: 'results', session: key, number, results })
  return { session, key, story, batches, emit, answer, campaign }
}

describe('a Raft session', () => {
  it("does not mistake a cancelled campaign's answer or grant for those of the next one", async () => {
    const { session, key, story, batches, emit, answer, campaign } = openSession()
    const first = campaign('first')
    await microtasks()
    first.cancel()
    const left = session.release(first.claim, {})
    await microtasks()
    // One batch at a time is in flight, so that each is answered.
    expect(batches).toEqual(['campaign'])
    await answer(1, { is: 'queued' })
    expect(batches).toEqual(['campaign', 'leave'])
    campaign('second')
    // After a change of link the gateway repeats its last answer.
    await answer(1, { is: 'was-not-holder' })
    await answer(2, { is: 'done' })
    expect(await left).toBe('released')
    await emit({ type: 'granted', session: key, election: 'e', token: 5n })
    expect(story).toEqual([])
    await answer(3, { is: 'queued' })
    await emit({ type: 'granted', session: key, election: 'e', token: 7n })
    expect(story).toEqual(['second waits', 'second won 7'])
    await session.close({ signal: AbortSignal.abort() })
  })

  it.each([
    ['its list is the first one', { voters: ['a'], areFirst: false }, true],
    ['its gateway knows the first voters', { voters: null, areFirst: true }, true],
    ['neither knows the first voters', { voters: null, areFirst: false }, false],
  ])('answers that name no voters count if %s: %o, %s', async (_, known, counts) => {
    const { session, story } = openSession(1, known)
    await microtasks()
    expect(story.includes('renewed')).toBe(counts)
    await session.close({ signal: AbortSignal.abort() })
  })

  it('ignores messages for the session before it on the same gateway', async () => {
    const earlier = openSession(1)
    const { session, key, story, emit, answer, campaign } = openSession(2)
    campaign('candidate')
    await microtasks()
    await answer(1, { is: 'queued' })
    await emit({ type: 'granted', session: earlier.key, election: 'e', token: 5n })
    const error = { code: 'LEADERSHIP_LOST', message: 'silent for its lease' } as const
    await emit({ type: 'session-ended', session: earlier.key, error })
    expect(story).toEqual(['candidate waits'])
    await emit({ type: 'granted', session: key, election: 'e', token: 9n })
    expect(story).toEqual(['candidate waits', 'candidate won 9'])
    for (const one of [earlier.session, session]) await one.close({ signal: AbortSignal.abort() })
  })
})
