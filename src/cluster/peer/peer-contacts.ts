/** Notes which processes of the other peers run. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { SessionHost } from '../../registry/types.ts'

interface Contact {
  isUp: boolean
  /** Its host has refused a connection since the last one. */
  isRefused: boolean
  /** The start that answered last; 0: none has. */
  incarnation: number
  heardAt: number | null
}

export class PeerContacts {
  readonly #all = new Map<PeerId, Contact>()

  /** Returns the newest start that has ended, if another process answers than before. */
  up(peer: PeerId, incarnation: number): number | null {
    const contact = this.#of(peer)
    const isReplaced = contact.incarnation > 0 && incarnation > contact.incarnation
    // A new folder counts its starts from the clock of its machine, which may be behind that of the lost folder.
    Object.assign(contact, { isUp: true, isRefused: false, incarnation })
    return isReplaced ? incarnation - 1 : null
  }

  down(peer: PeerId): void {
    this.#of(peer).isUp = false
  }

  /** Returns the start that has ended. */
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

  /** Null: nothing was received from this peer. */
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
