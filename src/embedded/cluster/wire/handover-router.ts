/**
 * Carries requests of operators (`mandate resign`, `mandate transfer`) to the session that leads, and the answers back.
 * An operator may ask any peer. That peer asks all others, because only the gateway of the session knows it. Nothing is
 * stored: the operator repeats a request until it is answered, and the session compares the token.
 */
import type { PeerId } from '../../protocols/quorum/types.ts'
import { election, id } from './fields.ts'
import { count, decimal, flag, nullable, object, oneOf, optional, type Read, type Tagged } from './shapes.ts'

/** `token` identifies the leadership to end. `to` names the successor, or is null for the next in the queue. */
const handoverRequest = object({ election, token: decimal, to: nullable(id), force: optional(flag) })
const handoverAnswer = oneOf('told', 'no-such-candidate')

/** The messages between peers. `id` is the number that the operator's peer gave to the request. */
export const handoverOfPeers = {
  'operator-asks': { id: count, request: handoverRequest },
  'holder-answers': { id: count, answer: handoverAnswer },
}

/** From operators and sessions to their peer. `by` is the peer of the operator, and `id` its number for the request. */
export const handoverToPeer = {
  'operator-asks': { id: count, request: handoverRequest },
  'holder-answers': { by: id, id: count, answer: handoverAnswer },
}

/** From a peer to operators, and to sessions that may lead. */
export const handoverFromPeer = {
  'holder-asked': { by: id, id: count, request: handoverRequest },
  'operator-told': { id: count, answer: handoverAnswer },
}

export type HandoverMessage = Tagged<'kind', typeof handoverOfPeers>
export type HandoverToPeer = Tagged<'type', typeof handoverToPeer>
export type HandoverFromPeer = Tagged<'type', typeof handoverFromPeer>
type OperatorRequest = Read<typeof handoverRequest>
type OperatorAnswer = Read<typeof handoverAnswer>

/** What the router needs of its peer. */
interface RouterHost {
  readonly transport: { send(to: PeerId, message: HandoverMessage, lane: 'urgent'): void }
  readonly processNumber: number
}

interface Link {
  send(message: HandoverFromPeer): void
}

/** The most open requests, far above normal use. Beyond it the oldest is forgotten, and its operator repeats it. */
const openMax = 1024

/** The range of request ids for each start of a peer. The ids remain safe integers for 2^21 starts. */
const requestsPerProcess = 2 ** 32

export class HandoverRouter {
  readonly #self: PeerId
  readonly #peers: () => readonly PeerId[]
  readonly #host: RouterHost
  readonly #holders: (request: OperatorRequest) => Iterable<Link>
  /** The operators that wait, by the number of their request. */
  readonly #open = new Map<number, { readonly link: Link; readonly id: number }>()
  #next: number

  /** `holders` returns the sessions at this peer that may lead the election. */
  constructor(
    self: PeerId,
    peers: () => readonly PeerId[],
    host: RouterHost,
    holders: (request: OperatorRequest) => Iterable<Link>,
  ) {
    this.#self = self
    this.#peers = peers
    this.#host = host
    this.#holders = holders
    // Each process has its own ids, so that an answer to an earlier one is not mistaken for a current one.
    this.#next = host.processNumber * requestsPerProcess
  }

  get #others(): readonly PeerId[] {
    return this.#peers().filter((peer) => peer !== this.#self)
  }

  fromLink(link: Link, message: HandoverToPeer): void {
    if (message.type === 'operator-asks') {
      this.#ask(link, message)
      return
    }
    const { by, id, answer } = message
    if (by === this.#self) this.#answered(id, answer)
    else if (this.#others.includes(by)) this.#send(by, { kind: 'holder-answers', id, answer })
  }

  fromPeer(from: PeerId, message: HandoverMessage): void {
    if (message.kind === 'operator-asks') this.#sendToHolders(from, message.id, message.request)
    else this.#answered(message.id, message.answer)
  }

  /** Forgets the requests that came over this link. */
  detached(link: Link): void {
    for (const [id, open] of this.#open) if (open.link === link) this.#open.delete(id)
  }

  #ask(link: Link, { id, request }: Extract<HandoverToPeer, { type: 'operator-asks' }>): void {
    const own = this.#next++
    this.#open.set(own, { link, id })
    for (const oldest of this.#open.keys()) {
      if (this.#open.size <= openMax) break
      this.#open.delete(oldest)
    }
    this.#sendToHolders(this.#self, own, request)
    for (const peer of this.#others) this.#send(peer, { kind: 'operator-asks', id: own, request })
  }

  #sendToHolders(by: PeerId, id: number, request: OperatorRequest): void {
    for (const link of this.#holders(request)) link.send({ type: 'holder-asked', by, id, request })
  }

  #answered(own: number, answer: OperatorAnswer): void {
    const open = this.#open.get(own)
    this.#open.delete(own)
    if (open !== undefined) open.link.send({ type: 'operator-told', id: open.id, answer })
  }
  #send(to: PeerId, message: HandoverMessage): void {
    this.#host.transport.send(to, message, 'urgent')
  }
}
