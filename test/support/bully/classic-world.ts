/** Peers of the classic bully. Their events are kept in order. */
import type { PeerId } from '../../../src/embedded/protocols/quorum/types.ts'
import { BullyWorld, type WorldOptions, type WorldPeer } from './bully-world.ts'
import { createClassic, type Classic } from '../../../src/embedded/protocols/bully/classic/state.ts'
import { step } from '../../../src/embedded/protocols/bully/classic/step.ts'
import type {
  ClassicEffect,
  ClassicInput,
  ClassicMessage,
  ClassicNotification,
  ClassicRecord,
  Leadership,
} from '../../../src/embedded/protocols/bully/classic/types.ts'

export interface ClassicWorldOptions extends WorldOptions {
  /** How long a superseded leader takes to stop. @default 5 */
  readonly stopMs?: number
}

export type Happened = { readonly at: number; readonly peer: PeerId } & (
  | { readonly is: 'leads' | 'rises' | 'stops'; readonly epoch: number }
  | { readonly is: 'follows'; readonly reign: Leadership | null }
)

interface Words {
  readonly core: Classic
  readonly input: ClassicInput
  readonly message: ClassicMessage
  readonly record: ClassicRecord
  readonly notification: ClassicNotification
}

interface Peer extends WorldPeer<Words> {
  isOpen: boolean
}

export class ClassicWorld extends BullyWorld<Words, Peer> {
  readonly happened: Happened[] = []
  readonly #stopMs: number

  constructor(options: ClassicWorldOptions) {
    super(options)
    this.#stopMs = options.stopMs ?? 5
    this.addPeers(() => ({ isOpen: false }))
    for (const id of this.ids) this.start(id)
  }

  start(id: PeerId, candidate = id): void {
    const peer = this.peer(id)
    peer.run += 1
    peer.session = `${candidate}.${id}.${peer.run}`
    peer.isOpen = false
    const { session, run: incarnation } = peer
    const { heartbeatMs, leaseMs } = this
    const timing = { heartbeatMs, leaseMs, rankStepMs: 10, bounds: { maxClockDrift: 0.001, tickMs: 1 } }
    const core = createClassic({ self: id, peers: this.ids, incarnation, ...timing }, peer.disk)
    this.begin(peer, core, () => {
      if (peer.isOpen) this.feed(id, { type: 'keepalive', session })
    })
    this.feed(id, { type: 'open', session, id: candidate, leaseMs })
  }

  campaign(id: PeerId, election = 'e', priority = 0): void {
    const { session } = this.peer(id)
    this.feed(id, { type: 'campaign', election, session, priority, metadata: {}, tag: 1 })
  }

  campaignAll(...ids: readonly PeerId[]): void {
    for (const id of ids.length > 0 ? ids : this.ids) this.campaign(id)
  }

  leave(id: PeerId, election = 'e', heir: string | null = null): void {
    const peer = this.peer(id)
    this.#stop(peer, election)
    this.feed(id, { type: 'leave', election, session: peer.session, heir, tag: 2 })
  }

  leaders(election = 'e'): string[] {
    return this.ids.filter((id) => this.peer(id).leads.has(election))
  }

  followed(id: PeerId, election = 'e'): PeerId | null {
    return this.peer(id).core?.elections.get(election)?.followed?.peer ?? null
  }

  protected override step(core: Classic, input: ClassicInput): ClassicEffect[] {
    return step(core, input, this.now)
  }

  protected override typeOf({ body }: ClassicMessage): string {
    return body.type
  }

  protected override persisted({ id }: Peer, sequence: number): void {
    this.feed(id, { type: 'persisted', sequence })
  }

  protected override observed({ id }: Peer, { reign }: Extract<ClassicEffect, { type: 'observed' }>): void {
    this.happened.push({ at: this.now, peer: id, is: 'follows', reign })
  }

  protected override told(peer: Peer, news: ClassicNotification): void {
    peer.notification.push(news)
    if (news.type === 'opened') peer.isOpen = true
    if (news.type === 'granted' || news.type === 'risen') {
      const { election, epoch } = news
      peer.leads.set(election, epoch)
      const is = news.type === 'granted' ? 'leads' : 'rises'
      this.happened.push({ at: this.now, peer: peer.id, is, epoch })
    }
    if (news.type === 'superseded')
      this.later(peer, this.#stopMs, () => {
        this.leave(peer.id, news.election)
        this.campaign(peer.id, news.election)
      })
    if (news.type === 'over') {
      for (const election of [...peer.leads.keys()]) this.#stop(peer, election)
      peer.isOpen = false
    }
  }

  #stop(peer: Peer, election: string): void {
    const epoch = peer.leads.get(election)
    if (epoch === undefined) return
    peer.leads.delete(election)
    this.happened.push({ at: this.now, peer: peer.id, is: 'stops', epoch })
  }

  /** The number of messages without heartbeats and their answers. */
  electionMessages(): number {
    let all = 0
    for (const [type, count] of this.counts) if (type !== 'beat' && type !== 'heard') all += count
    return all
  }
}
