/**
 * The starts of its directory that a peer advertises in handshakes. Other peers check that the directory continues from
 * the start that they remember. A handshake holds only the newest starts, which nearly always include that one. A peer
 * that remembers an older start requests it in its own hello. A peer can thus advertise any of its starts, and is not
 * admitted until it has advertised the remembered one.
 */
import type { ProcessIdentity, Start } from '../../../seams/storage.ts'

/** How many recent starts are advertised. Together with the requested one, they fill the list in the handshake. */
const NEWEST = 32

export class AdvertisedStarts {
  readonly #identity: ProcessIdentity
  /** The start that each peer requested last. */
  readonly #asked = new Map<string, Start>()

  constructor({ storageId, incarnation, run, earlier }: ProcessIdentity) {
    this.#identity = { storageId, incarnation, run, earlier }
  }

  /** `seen` is the start at which `peer` last saw this one. Must be called for every hello, including refused ones. */
  asked(peer: string, seen: number | null): void {
    const start = this.#identity.earlier.find(({ incarnation }) => incarnation === seen)
    if (start === undefined) this.#asked.delete(peer)
    else this.#asked.set(peer, start)
  }

  /** Returns the identity to advertise to `peer`, which is null for a client, because clients check nothing. */
  advertisedTo(peer: string | null): ProcessIdentity {
    if (peer === null) return { ...this.#identity, earlier: [] }
    const newest = this.#identity.earlier.slice(-NEWEST)
    const asked = this.#asked.get(peer)
    const earlier = asked === undefined || newest.includes(asked) ? newest : [asked, ...newest]
    return { ...this.#identity, earlier }
  }
}
