/**
 * Decides which process may act as each peer. A peer with a restored or copied data directory is refused, because it
 * has forgotten something: it could vote twice in one term, or help to elect a leader that lacks an entry which it had
 * acknowledged. The decision is stored, so that it survives a restart of this peer. For peers with an empty directory,
 * see `../membership/membership.ts`.
 *
 * A higher incarnation proves nothing, because a restored directory can be started until it has one. The directory must
 * list the very start that this peer remembers among its own.
 */
import type { ProcessIdentity, Start } from '../../../seams/storage.ts'
import type { PeerRecord } from '../wire/disk-format.ts'
import type { FailureKind } from '../../../errors/kinds.ts'

/**
 * A connected process counts as running for this long after its last frame. A process may pause this long under any
 * timing, and a copy of its data directory must not be admitted in the meantime. Fast timing therefore does not shorten
 * it, even though a restarted machine may have to wait it out. Slow heartbeats lengthen it.
 */
const CONNECTED_LIVE_MS = 2000
const CONNECTED_LIVE_HEARTBEATS = 5

/** After a network cut or a power failure, the connection of a dead process is still open. */
const OR_RAN = ', or ran until a moment ago. If this message keeps coming'

const WAY_OUT = 'Give it back its own directory, or delete this one: a peer without data is admitted'

interface Known extends Start {
  readonly storageId: string
  /** Undefined if nothing has been received since this process started. */
  heardAtMs: number | undefined
  /** The starts that came before this one. Empty until the peer has advertised them to this process. */
  earlier: readonly Start[]
  /** When a handshake of one of those starts first arrived after this one's. */
  overtakenAtMs?: number
}

export type Admission =
  | { readonly is: 'same' }
  /** Restarted, or seen for the first time. */
  | { readonly is: 'new'; readonly first: boolean }
  /** Not let in, but no fault either: the sender has been restarted, and its successor's handshake was read first. */
  | { readonly is: 'overtaken' }
  | { readonly is: 'refused'; readonly kind: FailureKind; readonly message: string }

export class PeerIdentities {
  readonly #known = new Map<string, Known>()
  readonly #remember: (record: PeerRecord) => void
  readonly #liveMs: number

  constructor(
    remembered: readonly PeerRecord[],
    remember: (record: PeerRecord) => void,
    heartbeatMs: number,
  ) {
    this.#liveMs = Math.max(CONNECTED_LIVE_MS, CONNECTED_LIVE_HEARTBEATS * heartbeatMs)
    for (const { peer, ...identity } of remembered)
      this.#known.set(peer, { ...identity, heardAtMs: undefined, earlier: [] })
    this.#remember = remember
  }

  /** Returns the incarnation at which the peer was last admitted, or null if it never was. */
  seen(peer: string): number | null {
    return this.#known.get(peer)?.incarnation ?? null
  }

  storageOf(peer: string): string | undefined {
    return this.#known.get(peer)?.storageId
  }

  /** `nowMs` is a `clock.monotonicMs()` reading. */
  heard(peer: string, nowMs: number): void {
    const known = this.#known.get(peer)
    if (known !== undefined) known.heardAtMs = nowMs
  }

  /** Whether the known process of `peer` is running. `connected` says whether it still has a connection. */
  isLive(peer: string, nowMs: number, connected: boolean): boolean {
    return connected && nowMs - (this.#known.get(peer)?.heardAtMs ?? -Infinity) <= this.#liveMs
  }

  /** `connected` says whether the known process of `peer` still has a connection. */
  admit(peer: string, advertised: ProcessIdentity, nowMs: number, connected: boolean): Admission {
    const known = this.#known.get(peer)
    if (known !== undefined && this.#isOvertaken(known, advertised, nowMs)) return { is: 'overtaken' }
    const isLive = this.isLive(peer, nowMs, connected)
    const message = known === undefined ? undefined : rejection(peer, known, advertised, isLive)
    const kind = known?.storageId === advertised.storageId ? 'duplicate-id' : 'duplicate-peer'
    if (message !== undefined) return { is: 'refused', kind, message }
    const { storageId, incarnation, run, earlier } = advertised
    if (known?.run === run) {
      known.earlier = earlier
      return { is: 'same' }
    }
    this.#known.set(peer, { storageId, incarnation, run, earlier, heardAtMs: nowMs })
    this.#remember({ peer, storageId, incarnation, run })
    return { is: 'new', first: known === undefined }
  }

  /**
   * After a pause, this process reads the handshakes that have piled up in any order, including those of dead
   * processes. An earlier start that keeps dialling is alive, so its successor runs on a copy.
   */
  #isOvertaken(known: Known, advertised: ProcessIdentity, nowMs: number): boolean {
    if (!known.earlier.some(({ run }) => run === advertised.run)) return false
    return nowMs - (known.overtakenAtMs ??= nowMs) <= this.#liveMs
  }
}

function rejection(
  peer: string,
  known: Known,
  advertised: ProcessIdentity,
  isLive: boolean,
): string | undefined {
  if (known.storageId !== advertised.storageId) {
    return isLive
      ? `another process runs as peer '${peer}' with another folder${OR_RAN}, give each process an id of its own`
      : undefined
  }
  if (known.run === advertised.run) return undefined
  // The first start on a copy looks like a restart, except that a restarted process has closed its old connections.
  if (isLive) {
    return (
      `another process runs as peer '${peer}' on the same data${OR_RAN}, one of the two directories is a copy; ` +
      'stop the copy, and never start a peer on it'
    )
  }
  const then = advertised.earlier.find(({ incarnation }) => incarnation === known.incarnation)
  if (then?.run === known.run) return undefined
  if (then === undefined && advertised.incarnation > known.incarnation) {
    return (
      `peer '${peer}' is at start ${advertised.incarnation}, but was seen at start ${known.incarnation}, which it has not ` +
      'listed in its handshake yet; it will be admitted once it confirms that start'
    )
  }
  return (
    `the data of peer '${peer}' does not continue from start ${known.incarnation}, at which it was seen: ` +
    `its directory was restored or copied, and may have forgotten votes. ${WAY_OUT}`
  )
}
