/** The input of the pictures. These are plain facts, so a simulation can report them as well as a real cluster. */

export interface Lease {
  /** Such as `token 7`. */
  readonly token: string
  /** Tells leaderships apart: the first one has 0. */
  readonly colour: number
  /** From 1, just renewed, down to 0. */
  readonly rest: number
  /** False: the leader died, and the others wait for the end of its lease. */
  readonly isHeld: boolean
}

export interface PeerFacts {
  readonly id: string
  readonly life: 'running' | 'paused' | 'dead'
  /** In the words of its protocol. */
  readonly role: string
  /** Term, ballot or epoch, such as `term 3`. */
  readonly round: string
  readonly log: { readonly last: number; readonly committed: number } | null
  readonly lease: Lease | null
  /** Its clock counts so much in one true second, in seconds. */
  readonly clockRate: number
}

/** Two peers, by their places in the ring. */
export type Pair = readonly [one: number, other: number]

/** `news`: log entries and announcements. */
export type Tone = 'routine' | 'question' | 'yes' | 'no' | 'news'

export interface MessageFacts {
  readonly key: number
  readonly from: number
  readonly to: number
  /** How much of its way lies behind it, from 0 to 1. */
  readonly way: number
  readonly tone: Tone
  readonly text: string
  /** It will not arrive. */
  readonly isLost: boolean
}

/** A write of a leader on its way to the resource, or just judged there. */
export interface WriteFacts {
  readonly key: number
  readonly from: number
  readonly way: number
  readonly colour: number
  readonly verdict: 'none' | 'taken' | 'refused' | 'harmful'
}

export interface ResourceFacts {
  /** The highest token that it has seen. */
  readonly token: string | null
  readonly colour: number
  readonly isGuarded: boolean
  readonly writes: readonly WriteFacts[]
}

/** A state of a peer that lasted for a while. */
export interface Span {
  readonly peer: number
  readonly kind: 'leads' | 'paused' | 'dead'
  readonly colour: number
  readonly fromMs: number
  toMs: number
}

/** A write of a leader that has lost its lease or has a successor. It is `unnoticed` until a successor has written. */
export interface Mark {
  readonly peer: number
  readonly kind: 'refused' | 'harmful' | 'unnoticed'
  readonly atMs: number
}
