import { describe, expect, it } from 'vitest'
import type { AnswerMessage, RequestMessage } from '../../cluster/logless/core.ts'
import type { GatewayLinkEvents } from '../../cluster/wire/gateway-link.ts'
import { timingPresets } from '../../../lease/timing.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { sessionOver } from '../../../../test/support/driver-session.ts'
import { EngineSession } from '../logless/session.ts'
import type { ManagedSession } from '../../../runtime/session/managed-session.ts'
import { bullyEngine } from './engine.ts'
import type { BullyReply, BullyRequest } from './messages.ts'
import { BullyObserver } from './observer.ts'

const timing = timingPresets.default
const voters = ['a', 'b', 'c']
const newEnv = () => ({ clock: manualClock(), random: seededRandom(1), report: () => undefined })

const microtasks = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await Promise.resolve()
}

/** A session of the peer a. The test plays the role of that peer. */
class PlayedPeer {
  readonly wins: bigint[] = []
  readonly session: ManagedSession
  readonly #driver: EngineSession<BullyRequest, BullyReply>
  readonly #requests: BullyRequest[] = []
  #events!: GatewayLinkEvents<AnswerMessage<BullyReply>>

  constructor() {
    const env = newEnv()
    const store = { observe: () => ({ close: () => undefined }) }
    const { session, driver } = sessionOver({ store, env, timing }, (on) => {
      const identity = { cluster: 'c', voters, self: 'a', candidateId: 's', tokenBase: 0n }
      return new EngineSession(bullyEngine, {
        ...identity,
        env,
        timing,
        leaseMs: timing.leaseMs,
        on,
        connect: (events) => {
          this.#events = events
          const send = (message: RequestMessage<BullyRequest>): void => {
            if (message.type === 'ask') this.#requests.push(...message.requests)
          }
          const nothing = (): void => undefined
          return { host: { peer: 'a', incarnation: 1 }, beats: false, send, change: nothing, close: nothing }
        },
      })
    })
    this.session = session
    this.#driver = driver
    this.#events.up()
  }

  get key(): string {
    return this.#driver.ticket().session
  }

  get isOpen(): boolean {
    return this.#driver.lifecycle.isOpen
  }

  /** The newest request of this type. */
  last<Type extends BullyRequest['type']>(type: Type): Extract<BullyRequest, { type: Type }> {
    const found = this.#requests.findLast(
      (one): one is Extract<BullyRequest, { type: Type }> => one.type === type,
    )
    if (found === undefined) throw new Error(`no ${type} was requested`)
    return found
  }

  async answer(reply: BullyReply, key = this.key): Promise<void> {
    this.#events.message({ type: 'answer', session: key, from: 'a', replies: [reply] })
    await microtasks()
  }

  /** Opens the session, and has a majority of the voters acknowledge its keepalive. */
  async open(): Promise<void> {
    await this.answer({ type: 'opened', epoch: 1 })
    const { epoch, sequence } = this.last('keepalive')
    for (const voter of ['a', 'b'])
      await this.answer({ type: 'ack', ack: { epoch, sequence, voter, voterIncarnation: 1 } })
  }

  async campaign(): Promise<ReturnType<ManagedSession['enter']>> {
    const candidacy = this.session.enter(
      { election: 'e', exclusivity: 'time', priority: 0, metadata: {} },
      {
        waiting: () => undefined,
        won: ({ token }) => void this.wins.push(token),
        renewed: () => undefined,
        ended: () => undefined,
      },
    )
    await microtasks()
    return candidacy
  }
}

describe('a bully session', () => {
  it('does not win by the grant of a cancelled candidacy', async () => {
    const peer = new PlayedPeer()
    await peer.open()
    const first = await peer.campaign()
    const { tag } = peer.last('campaign')
    void first.leave({})
    await peer.campaign()
    await peer.answer({ type: 'known', election: 'e', tag: peer.last('leave').tag })
    await peer.answer({ type: 'granted', election: 'e', epoch: 5, tag })
    expect(peer.wins).toEqual([])
    await peer.answer({ type: 'granted', election: 'e', epoch: 6, tag: peer.last('campaign').tag })
    expect(peer.wins).toEqual([6n])
    await peer.session.close({ signal: AbortSignal.abort() })
  })

  it('ignores answers to the key that it had before it was refused as a duplicate', async () => {
    const peer = new PlayedPeer()
    const { key } = peer
    await peer.answer({ type: 'duplicate' })
    expect(peer.key).not.toBe(key)
    await peer.answer({ type: 'opened', epoch: 1 }, key)
    expect(peer.isOpen).toBe(false)
    await peer.answer({ type: 'opened', epoch: 1 })
    expect(peer.isOpen).toBe(true)
    await peer.session.close({ signal: AbortSignal.abort() })
  })
})

it('an observer ignores older leaderships of peers that forgot the newest one', () => {
  const observer = new BullyObserver({ env: newEnv(), voters, timing, tokenBase: 0n }, true)
  observer.begin('e', 0)
  const leader = { id: 's', metadata: {} }
  const reported = [5, 3].flatMap((epoch) =>
    voters.flatMap((peer) =>
      observer.received(peer, { type: 'state', election: 'e', version: 0, leader, isOver: false, epoch }, 0),
    ),
  )
  expect(reported).toEqual([{ type: 'observed', election: 'e', state: { is: 'led', ...leader, token: 5n } }])
})
