/** Plays a recording of the simulator. */
import { tenths, type Recording } from '../../simulator/history/recording.ts'
import type { MessageFacts, Pair, PeerFacts, Span } from '../view/facts.ts'
import { describePacket } from './describe-message.ts'
import { Playback, speedFor } from './playback.ts'

/** So long before its violation a recording opens. */
const OPENS_BEFORE_MS = 2000

/** What a peer of Raft is, by the messages that only such a peer sends. */
const roles: Readonly<Record<string, string>> = {
  'pre-vote': 'asks around',
  vote: 'candidate',
  'vote-reply': 'follower',
  'append-reply': 'follower',
  'heartbeat-reply': 'follower',
  append: 'keeps the log',
  heartbeat: 'keeps the log',
}

interface Standing {
  readonly sentMs: number
  readonly role: string
  readonly round: string
}

interface Lasting {
  readonly fromMs: number
  readonly toMs: number
}

export class RecordedRun extends Playback {
  readonly recording: Recording
  readonly spans: readonly Span[]
  /** Of each process, oldest first. */
  readonly #standings: readonly Standing[][]
  readonly #letters: readonly ReturnType<typeof describePacket>[]
  #nowMs = 0

  constructor(recording: Recording) {
    super()
    this.recording = recording
    const { processes, leaderships, lives, letters, messages, finding } = recording
    this.spans = [
      ...leaderships.map((span, colour) => ({ ...span, peer: span.process, kind: 'leads' as const, colour })),
      ...lives.map((span) => ({ ...span, peer: span.process, kind: span.is, colour: 0 })),
    ]
    this.#letters = letters.map((letter) => describePacket([letter]))
    this.#standings = processes.map(() => [])
    for (const [sentMs, , from, , letter] of messages) {
      const { message } = letters[letter] as {
        readonly message?: { readonly type: string; readonly term?: number }
      }
      const role = roles[message?.type ?? '']
      if (role !== undefined) this.#standings[from]?.push({ sentMs, role, round: `term ${message?.term}` })
    }
    this.goTo(finding.atMs - OPENS_BEFORE_MS)
  }

  get nowMs(): number {
    return this.#nowMs
  }

  /** The time of the last sample. At the exact time of the violation, no span may have begun yet, or all be over. */
  get endMs(): number {
    return tenths(this.recording.finding.atMs)
  }

  protected get fittingSpeed(): number {
    return speedFor(this.messages())
  }

  goTo(ms: number): void {
    this.#nowMs = Math.min(this.endMs, Math.max(this.recording.fromMs, ms))
  }

  #isNow({ fromMs, toMs }: Lasting): boolean {
    return fromMs <= this.#nowMs && this.#nowMs <= toMs
  }

  peers(): PeerFacts[] {
    const { processes, leaderships, lives } = this.recording
    return processes.map((id, process) => {
      const standing = this.#standings[process]?.findLast(({ sentMs }) => sentMs <= this.#nowMs)
      const colour = leaderships.findLastIndex((one) => one.process === process && this.#isNow(one))
      const lease = leaderships[colour]
      return {
        id,
        role: standing?.role ?? '',
        round: standing?.round ?? '',
        log: null,
        clockRate: 1,
        life: lives.find((one) => one.process === process && this.#isNow(one))?.is ?? 'running',
        lease: lease === undefined ? null : { token: `token ${lease.token}`, colour, rest: 1, isHeld: true },
      }
    })
  }

  /** One that did not arrive is seen on the first half of its way. */
  messages(): MessageFacts[] {
    const now = this.#nowMs
    return this.recording.messages.flatMap(([sentMs, tookMs, from, to, letter], key) => {
      const way = (now - sentMs) / (tookMs ?? LOST_MS)
      const isLost = tookMs === null
      if (way < 0 || way >= (isLost ? 0.5 : 1)) return []
      return [{ key, from, to, way, isLost, ...this.#letters[letter]! }]
    })
  }

  cuts(): Pair[] {
    return this.recording.cuts.filter((cut) => this.#isNow(cut)).map(({ link }) => link)
  }
}

const LOST_MS = 30
