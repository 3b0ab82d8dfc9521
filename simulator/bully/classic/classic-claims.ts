/** Claims about the classic bully, checked at each event, by the messages between the peers. */
import type { Timing } from '../../../src/lease/timing.ts'
import type {
  ClassicMessage,
  ClassicRecord,
  Leadership as Claimed,
} from '../../../src/embedded/protocols/bully/classic/types.ts'
import { compareRanks } from '../../../src/embedded/protocols/bully/rank.ts'
import { rankOf, type AdvisoryRank } from '../../../src/contract/advisory-rank.ts'
import type { Leadership } from '../../bare/candidate.ts'
import { Claims } from '../../bare/leadership-claims.ts'

const names = [
  'rank-unique',
  'durable-before-led',
  'stopped-before-merged',
  'late-not-believed',
  'lower-stops',
  'one-leader',
] as const

/** The last messages that one process received from another, by its own clock. */
interface Heard {
  incarnation: number
  heardAt: number
  echoedAt: number
  /** When evidence of its death came, true or false. */
  deadAt: number
  /** The longest lease of its leaderships since it started. It may be silent for that long. */
  leaseMs: number
  /** By election, the newest announcement of a leadership. */
  readonly reigns: Map<string, { readonly revision: number; readonly reign: Claimed | null }>
}

interface Followed {
  readonly peer: string
  readonly session: string
  readonly epoch: number
}

export class ClassicClaims extends Claims<(typeof names)[number]> {
  readonly #timing: Timing
  /** By election, the ranks that were used. */
  readonly #ranks = new Map<string, Set<number>>()
  /** By peer, the epochs on its disk. */
  readonly #durable = new Map<number, ClassicRecord[]>()
  /** By peer, the last messages that it received, and by election the leader that it follows. */
  readonly #heard = new Map<number, Map<string, Heard>>()
  readonly #follows = new Map<string, Followed | null>()

  constructor(timing: Timing, now: () => number) {
    super(names, now)
    this.#timing = timing
  }

  // ---- what travels ----------------------------------------------------------------------------------------------------

  started(place: number): void {
    this.#heard.set(place, new Map())
    for (const key of [...this.#follows.keys()]) if (key.startsWith(`${place} `)) this.#follows.delete(key)
  }

  durable(place: number, records: readonly ClassicRecord[]): void {
    this.#durable.set(place, [...(this.#durable.get(place) ?? []), ...records])
  }

  delivered(
    place: number,
    from: string,
    { stamp, body }: ClassicMessage,
    at: { now: number; run: number },
  ): void {
    const heard = this.#of(place, from)
    if (stamp.incarnation < heard.incarnation) return
    if (stamp.incarnation > heard.incarnation) {
      Object.assign(heard, { incarnation: stamp.incarnation, echoedAt: -Infinity, leaseMs: 0 })
      heard.reigns.clear()
    }
    heard.heardAt = at.now
    const { echo } = stamp
    if (echo !== null && echo.incarnation === at.run && echo.at > heard.deadAt)
      heard.echoedAt = Math.max(heard.echoedAt, echo.at)
    if (body.type === 'reign') noteReign(heard, body.election, body)
    if (body.type === 'reigns')
      for (const { election, reign } of body.list)
        noteReign(heard, election, { revision: body.revision, reign })
  }

  evidence(place: number, about: string, now: number): void {
    Object.assign(this.#of(place, about), { deadAt: now, heardAt: -Infinity, echoedAt: -Infinity })
  }

  // ---- leaderships -----------------------------------------------------------------------------------------------------

  override elected(leadership: Leadership): void {
    const { election } = leadership.plan
    const ranks = this.#ranks.get(election) ?? new Set<number>()
    this.#ranks.set(election, ranks)
    this.ensure(!ranks.has(leadership.token), 'rank-unique', () => {
      return `${about(leadership)}, but that rank was given before`
    })
    ranks.add(leadership.token)
    const { epoch, slot } = rankIn(leadership)
    const isDurable = this.#durable.get(slot)?.some((one) => one.election === election && one.epoch === epoch)
    this.ensure(isDurable === true, 'durable-before-led', () => {
      return `${about(leadership)}, and that epoch is not on its disk`
    })
    super.elected(leadership)
  }

  /** A higher epoch means a merge. Each leader that this peer knows of has stopped, or was silent for a lease. */
  rose(leadership: Leadership, now: number): void {
    this.elected(leadership)
    const { election } = leadership.plan
    for (const other of this.leading) {
      if (other === leadership || other.plan.election !== election || !other.isValid()) continue
      const heard = this.#of(rankIn(leadership).slot, other.plan.process)
      // This peer may know only an earlier leadership of that session.
      const reign = heard.reigns.get(election)?.reign
      const isKnown = reign?.stand.session === other.session && reign.epoch >= sinceOf(other)
      this.ensure(!isKnown || now - heard.heardAt >= reign.stand.leaseMs, 'stopped-before-merged', () => {
        return `${about(leadership)} announces a merge while ${about(other)} has not stopped, and it knows`
      })
    }
  }

  superseded(leadership: Leadership, now: number): void {
    const { election, candidate: id, priority } = leadership.plan
    const { slot } = rankIn(leadership)
    const own = { stand: { id, priority }, slot }
    const higher = [...(this.#heard.get(slot) ?? [])].some(([, heard]) => {
      const reign = heard.reigns.get(election)?.reign
      return reign != null && outranks(reign, own) && this.#isFresh(heard, now)
    })
    this.ensure(
      higher,
      'lower-stops',
      () => `${about(leadership)} is told to stop, but no higher peer is linked`,
    )
  }

  // ---- accepted leaders ------------------------------------------------------------------------------------------------

  follows(
    place: number,
    election: string,
    { peer, reign, now }: { readonly peer: string; readonly reign: Claimed | null; readonly now: number },
  ): void {
    const key = `${place} ${election}`
    const before = this.#follows.get(key) ?? null
    const next =
      reign === null ? null : { peer: `p${reign.slot + 1}`, session: reign.stand.session, epoch: reign.epoch }
    this.#follows.set(key, next)
    if (before !== null && before.peer !== peer && before.session !== next?.session)
      this.#hasLeft(place, before, now)
    if (next === null || next.peer === peer) return
    const heard = this.#of(place, next.peer)
    this.ensure(this.#isFresh(heard, now), 'late-not-believed', () => {
      return `${peer} follows ${next.session} at ${now}; the last message of its peer arrived at ${heard.heardAt}, with an echo of ${heard.echoedAt}`
    })
  }

  /** The peer followed a leader that is surely linked, so that leader has stopped. */
  #hasLeft(place: number, before: Followed, now: number): void {
    const { leaseMs } = this.#timing
    const heard = this.#of(place, before.peer)
    const isLinked = now - heard.heardAt < leaseMs && now - heard.echoedAt < leaseMs
    // The session may have stopped and won again since. That is another leadership.
    const leader = [...this.leading].find(
      (one) => one.session === before.session && sinceOf(one) <= before.epoch && one.isValid(),
    )
    this.ensure(!isLinked || leader === undefined, 'stopped-before-merged', () => {
      return `peer ${place + 1} leaves ${before.session}, which it hears, and which has not stopped`
    })
  }

  #isFresh({ heardAt, echoedAt, leaseMs }: Heard, now: number): boolean {
    const { heartbeatMs, maxClockDrift, tickMs } = this.#timing
    const silence = Math.max(this.#timing.leaseMs, leaseMs) * (1 + maxClockDrift) + tickMs
    return now - heardAt <= silence && now - echoedAt <= silence + 2 * heartbeatMs
  }

  #of(place: number, from: string): Heard {
    const all = this.#heard.get(place) ?? new Map<string, Heard>()
    this.#heard.set(place, all)
    const never = { incarnation: 0, heardAt: -Infinity, echoedAt: -Infinity, deadAt: -Infinity, leaseMs: 0 }
    const heard = all.get(from) ?? { ...never, reigns: new Map() }
    all.set(from, heard)
    return heard
  }
}

function noteReign(
  heard: Heard,
  election: string,
  { revision, reign }: { readonly revision: number; readonly reign: Claimed | null },
): void {
  if ((heard.reigns.get(election)?.revision ?? -1) > revision) return
  heard.reigns.set(election, { revision, reign })
  heard.leaseMs = Math.max(heard.leaseMs, reign?.stand.leaseMs ?? 0)
}

interface Ranked {
  readonly stand: { readonly id: string; readonly priority: number }
  readonly slot: number
}

function outranks(left: Ranked, right: Ranked): boolean {
  return (compareRanks(left.stand, right.stand) || left.slot - right.slot) > 0
}

function rankIn({ token }: Leadership): AdvisoryRank {
  return rankOf(BigInt(token))
}

/** The epoch in which the leadership began. */
function sinceOf({ first }: Leadership): number {
  return rankOf(BigInt(first)).epoch
}

export function about(leadership: Leadership): string {
  const { plan, session } = leadership
  const { epoch, slot } = rankIn(leadership)
  return `${plan.candidate} (session ${session}) with rank ${epoch}.${slot} of '${plan.election}'`
}
