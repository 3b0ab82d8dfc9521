/**
 * The holder's side of support. It notes an instant before each keepalive leaves. The newest keepalive that a majority
 * of the voters acknowledged gives the instant from which the deadline of all leaderships counts. Instants are compared
 * by their numbers only.
 *
 * The voters may change. Each acknowledgement names the configuration in its voter's log, and counts for that one and for
 * all newer ones in which the peer has the same disk. A majority that names nothing newer than a configuration shows that its successor was not committed when
 * these voters answered (`docs/internals/leases.md#support`).
 */
import { MandateError } from '../../errors.ts'
import { quorumIndex } from '../quorum/majority.ts'
import type { Configuration, LoggedConfiguration, PeerId } from '../quorum/types.ts'
import type { ConfigurationId, KeepaliveAck, KeepaliveRefusal } from './types.ts'

export interface HolderOptions {
  /** Counts for a voter whose acknowledgement names no configuration. */
  readonly configuration: Configuration
  /** The epoch with which the session was opened. */
  readonly epoch: number
}

export interface Holder<Instant> {
  /** Counts for a voter whose acknowledgement names no configuration. It is older than all others. */
  readonly unnamed: LoggedConfiguration
  /** By voter, what its last acknowledgement named. */
  readonly named: Map<PeerId, LoggedConfiguration>
  /** The newest of them. */
  configuration: LoggedConfiguration
  epoch: number
  lastSequence: number
  /** By number, instants that may still become the supported one, oldest first. */
  readonly sent: Map<number, Instant>
  /** By voter, the highest number that it acknowledged in the current epoch. */
  readonly acknowledged: Map<PeerId, number>
  /** Voters that refuse the current epoch. */
  readonly refusals: Map<PeerId, KeepaliveRefusal['reason']>
  supported: { readonly sequence: number; readonly since: Instant } | null
  isVoid: boolean
}

/** Older instants are far past any deadline: with ten keepalives a lease, this is a hundred leases. */
const INSTANTS_MAX = 1_024

export function createHolder<Instant>({ configuration, epoch }: HolderOptions): Holder<Instant> {
  const unnamed = { ...configuration, term: 0, index: -1 }
  return {
    unnamed,
    named: new Map(),
    configuration: unnamed,
    epoch,
    lastSequence: 0,
    sent: new Map(),
    acknowledged: new Map(),
    refusals: new Map(),
    supported: null,
    isVoid: false,
  }
}

/**
 * A keepalive is about to leave; `instant` was read before. Numbers grow over all epochs of the session.
 * @throws INTERNAL for a number that does not grow
 */
export function sent<Instant>(holder: Holder<Instant>, sequence: number, instant: Instant): void {
  if (!(Number.isSafeInteger(sequence) && sequence > holder.lastSequence)) {
    const reason = `keepalive ${sequence} follows ${holder.lastSequence}; number them upwards`
    throw new MandateError('INTERNAL', `keepalives are out of order: ${reason}`, { reason })
  }
  holder.lastSequence = sequence
  holder.sent.set(sequence, instant)
  for (const oldest of holder.sent.keys()) {
    if (holder.sent.size <= INSTANTS_MAX) return
    holder.sent.delete(oldest)
  }
}

/**
 * Returns true if the deadline moved. The answer to the newest keepalive counts, whichever process of the voter gave it:
 * a new disk counts its starts from the clock of its machine, which may be behind.
 */
export function acknowledged<Instant>(
  holder: Holder<Instant>,
  { voter, epoch, sequence, configuration }: Omit<KeepaliveAck, 'type' | 'session'>,
): boolean {
  if (holder.isVoid || epoch !== holder.epoch || sequence > holder.lastSequence) return false
  if (sequence <= (holder.acknowledged.get(voter) ?? 0)) return false
  if (!names(holder, voter, configuration)) return false
  holder.acknowledged.set(voter, sequence)
  return advance(holder)
}

/** The configuration that the next keepalive names, so that the answers need not list the voters. */
export function knownConfiguration({
  configuration: { term, index },
}: Holder<unknown>): ConfigurationId | undefined {
  return index < 0 ? undefined : { term, index }
}

/** The instant from which the deadline counts; null: the session was never supported, or is void. Never goes back. */
export function supportedSince<Instant>(holder: Holder<Instant>): Instant | null {
  return holder.isVoid ? null : (holder.supported?.since ?? null)
}

/** Earlier acknowledgements stay, because the voter withdrew only after the session was silent for its lease. */
export function refused<Instant>(
  holder: Holder<Instant>,
  { voter, epoch, reason }: Omit<KeepaliveRefusal, 'type' | 'session'>,
): void {
  if (epoch === holder.epoch) holder.refusals.set(voter, reason)
}

/**
 * The log moved the session to a new epoch. The present deadline stays until it passes: to expire the new epoch takes a
 * majority that received nothing for a lease, and one of its voters acknowledged what this deadline rests on.
 */
export function reopened<Instant>(holder: Holder<Instant>, epoch: number): void {
  if (epoch <= holder.epoch) return
  holder.epoch = epoch
  holder.acknowledged.clear()
  holder.named.clear()
  holder.refusals.clear()
}

/**
 * A voter withdrew for good, so one more failure may end the session, and it should request a new epoch. The same holds
 * after a majority withdrew: the arbiter may have failed before it expired the session, and then only a new epoch gets
 * support again. False if the session has ended.
 */
export function isEndangered<Instant>(holder: Holder<Instant>): boolean {
  if (holder.isVoid) return false
  let endangered = false
  const { voters, outgoing = [] } = holder.configuration
  for (const [voter, reason] of holder.refusals) {
    if (!voters.includes(voter) && !outgoing.includes(voter)) continue
    // Superseded and closed sessions get no new epoch. `reopened` means that there is one already.
    if (reason !== 'withdrawn') return false
    endangered = true
  }
  return endangered
}

/** The session has ended. No late acknowledgement supports it again. */
export function voidSupport<Instant>(holder: Holder<Instant>): void {
  holder.isVoid = true
  holder.sent.clear()
}

/** False: the holder has forgotten these voters since it sent the keepalive. The next answer lists them. */
function names(holder: Holder<unknown>, voter: PeerId, id: KeepaliveAck['configuration']): boolean {
  const { named, unnamed } = holder
  const before = named.get(voter)
  if (id === undefined) named.delete(voter)
  else {
    const configuration = knownAs(holder, id) ?? (id.voters && { ...id, voters: id.voters })
    if (configuration === undefined) return false
    named.set(voter, configuration)
  }
  if (named.get(voter) !== before)
    holder.configuration = [...named.values()].reduce((a, b) => (isNewer(b, a) ? b : a), unnamed)
  return true
}

/** Majorities are cached by object, so equal configurations are one object. */
function knownAs(holder: Holder<unknown>, { term, index }: ConfigurationId): LoggedConfiguration | undefined {
  const known = [holder.configuration, ...holder.named.values()]
  return known.find((one) => one.term === term && one.index === index)
}

function isNewer(one: ConfigurationId, other: ConfigurationId): boolean {
  return one.term > other.term || (one.term === other.term && one.index > other.index)
}

function advance<Instant>(holder: Holder<Instant>): boolean {
  const { unnamed, named, acknowledged } = holder
  let sequence = 0
  let counted: LoggedConfiguration | undefined
  for (const configuration of [unnamed, ...named.values()]) {
    if (configuration === counted) continue
    counted = configuration
    const reached = quorumIndex(configuration, (voter) => {
      const own = named.get(voter) ?? unnamed
      const counts = !isNewer(own, configuration) && own.disks?.[voter] === configuration.disks?.[voter]
      return counts ? (acknowledged.get(voter) ?? 0) : 0
    })
    sequence = Math.max(sequence, reached)
  }
  if (sequence <= (holder.supported?.sequence ?? 0)) return false
  const since = holder.sent.get(sequence)
  if (since === undefined) return false
  holder.supported = { sequence, since }
  for (const older of holder.sent.keys()) {
    if (older > sequence) break
    holder.sent.delete(older)
  }
  return true
}
