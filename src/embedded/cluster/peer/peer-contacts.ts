/** Tracks which processes of the other peers are running. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { SessionHost } from '../../protocols/registry/types.ts'

interface Contact {
  isUp: boolean
  /** Whether its host has refused a connection since the last successful one. */
  isRefused: boolean
  /** The incarnation that answered last, or 0 if none has. */
  incarnation: number
  heardAt: number | null
}

export class PeerContacts {
  readonly #all = new Map<PeerId, Contact>()

  /** Records that a peer is up. If it has restarted, returns the newest incarnation that has ended. */
  up(peer: PeerId, incarnation: number): number | null {
    const contact = this.#of(peer)
    const isReplaced = contact.incarnation > 0 && incarnation > contact.incarnation
    // The incarnation may decrease, because a new data directory counts from its machine's clock, which may be behind.
    Object.assign(contact, { isUp: true, isRefused: false, incarnation })
    return isReplaced ? incarnation - 1 : null
  }

  down(peer: PeerId): void {
    this.#of(peer).isUp = false
  }

  /** Records a refused connection, and returns the incarnation that has ended. */
  refused(peer: PeerId): number {
    const contact = this.#of(peer)
    Object.assign(contact, { isUp: false, isRefused: true })
    return contact.incarnation
  }

  heard(peer: PeerId, now: number): void {
    this.#of(peer).heardAt = now
  }

  isUp(peer: PeerId): boolean {
    return this.#all.get(peer)?.isUp === true
  }

  /** Returns null if nothing has been received from this peer. */
  silentMs(peer: PeerId, now: number): number | null {
    const heardAt = this.#all.get(peer)?.heardAt ?? null
    return heardAt === null ? null : now - heardAt
  }

  /**
   * Whether there is evidence that this process is dead: its host refused a connection, or a later start answered. It may start
   * an election and free a grant in token mode. It never ends a lease.
   */
  isDead({ peer, incarnation }: SessionHost): boolean {
    const contact = this.#all.get(peer)
    return contact !== undefined && (contact.isRefused || contact.incarnation > incarnation)
  }

  #of(peer: PeerId): Contact {
    const known = this.#all.get(peer)
    if (known !== undefined) return known
    const contact: Contact = { isUp: false, isRefused: false, incarnation: 0, heardAt: null }
    this.#all.set(peer, contact)
    return contact
  }
}
