/** A peer's state for as long as it keeps one data directory. A peer that reinitializes starts a new runtime. */
import { MandateError } from '../../../errors.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { SessionHost } from '../../protocols/registry/types.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Recovered } from '../../../seams/storage.ts'
import type { ClientId, Transport, TransportEvents } from '../../../seams/transport.ts'
import { answerOfBlank } from './blank-peer.ts'
import { newestOfEach } from '../wire/folder-records.ts'
import { DiskQueue } from './disk-queue.ts'
import { originalGeneration, type ClusterGeneration, type LeftCluster } from '../wire/generation.ts'
import { Membership } from '../membership/membership.ts'
import type { LogRecord, PeerRecord } from '../wire/disk-format.ts'
import type { PeerStatus } from '../wire/messages.ts'
import { PeerContacts } from './peer-contacts.ts'
import type { HostOptions, Link, PeerEngine } from './peer-engine.ts'
import { NamedTimers } from './timers.ts'
import type { Problem } from '../../../errors/kinds.ts'

export interface PeerRuntime<ToPeer, FromHolder, ToHolder> {
  readonly recovered: Recovered<LogRecord>
  readonly host: SessionHost
  readonly membership: Membership | undefined
  readonly transport: Transport<ToPeer, FromHolder, ToHolder>
  readonly timers: NamedTimers
  readonly disk: DiskQueue<LogRecord>
  readonly clients: Map<ClientId, Link<ToHolder>>
  readonly contacts: PeerContacts
  /** The newest record of each peer that was admitted. */
  readonly peerRecords: Map<PeerId, PeerRecord>
  /** Whether this peer has lost an earlier data directory that took part in the cluster. */
  replaces: boolean
  isOver: boolean
  /** Queues a task, unless this runtime has ended. */
  enqueue(task: () => void): void
}

export interface RuntimeEvents<ToPeer, FromHolder, ToHolder> {
  /** Returns null if the peer has no data. */
  engine(): PeerEngine<ToPeer, FromHolder, ToHolder> | null
  enqueue(task: () => void): void
  join(generation: ClusterGeneration, replaces: boolean): void
  reinitialize(reason: string): void
  foundOwn(cluster: string): void
  diskFailed(error: unknown): void
}

/** `left` describes the leaderships of the cluster that this peer has just left, if any. */
export function startRuntime<ToPeer, FromHolder, ToHolder>(
  options: HostOptions<ToPeer, FromHolder, ToHolder>,
  recovered: Recovered<LogRecord>,
  left: LeftCluster | null,
  events: RuntimeEvents<ToPeer, FromHolder, ToHolder>,
): PeerRuntime<ToPeer, FromHolder, ToHolder> {
  const { self, clock, storage, bootstrap, peers } = options
  const { incarnation, records, storageId, blank } = recovered
  const { engine } = events
  // Restore the listed peers, because the old log may have dropped some that are members now.
  if (left !== null) Object.assign(peers, options.listed)
  const enqueue = (task: () => void): void => {
    if (!runtime.isOver) events.enqueue(task)
  }
  const contacts = new PeerContacts()
  // Record this start, so that earlier processes of this peer count as dead like those of other peers.
  contacts.up(self, incarnation)
  const record = records.find(({ type }) => type === 'founding')
  const written = record?.type === 'founding' ? record : originalGeneration
  const membership =
    bootstrap &&
    new Membership(
      {
        ...bootstrap,
        self,
        address: peers[self],
        storageId,
        clock,
        left,
        get peers() {
          return Object.keys(peers)
        },
        generation: blank === true ? null : written,
      },
      {
        join: events.join,
        advertise: () => enqueue(() => runtime.transport.reconnect?.()),
        reinitialize: (reason) => enqueue(() => events.reinitialize(reason)),
        leaderships: () => engine()?.leaderships?.() ?? { highestToken: 0, longestLeaseMs: 0 },
        isConnected: (peer) => contacts.isUp(peer) && runtime.transport.problem(peer) === undefined,
        configuration: () => engine()?.members?.configuration(),
        isJoining: () => engine()?.members?.isJoining() === true,
        movedPeers: () => engine()?.members?.movedPeers(),
        changedAt: () => engine()?.members?.changedAt(),
        meet: (others) => {
          const unknown = Object.entries(others).filter(([peer]) => !peers[peer])
          if (unknown.length > 0)
            enqueue(() => followPeers(options, runtime, { ...peers, ...Object.fromEntries(unknown) }))
        },
        isRemoved: () => engine()?.members?.isRemoved() === true,
        hasLeft: () => engine()?.members?.hasLeft() === true,
        replaces: (isKnown) => engine()?.members?.canReplace(isKnown) === true,
        remembersVoters: () => engine()?.members?.remembersVoters() !== false,
        hasVote: (peer, storage) => engine()?.members?.hasVote(peer, storage) === true,
        isOutdated: (peer, storage) => engine()?.members?.isOutdated(peer, storage) === true,
      },
    )
  const peerRecords = new Map(newestOfEach(records).map((record) => [record.peer, record]))
  const runtime: PeerRuntime<ToPeer, FromHolder, ToHolder> = {
    recovered,
    membership,
    contacts,
    peerRecords,
    enqueue,
    clients: new Map(),
    isOver: false,
    host: { peer: self, incarnation },
    replaces: options.joins === true || (record?.type === 'founding' && record.replaces === true),
    transport: options.transport({
      ...recovered,
      membership,
      foundOwn: (cluster) => enqueue(() => events.foundOwn(cluster)),
      remembered: [...peerRecords.values()],
      remember: (record) => {
        peerRecords.set(record.peer, record)
        enqueue(() => runtime.disk.note({ type: 'peer', ...record }))
      },
    }),
    timers: new NamedTimers(clock, (lateMs) => engine()?.lagged?.(lateMs)),
    disk: new DiskQueue(storage, clock, enqueue, {
      wrote: (ms) => {
        options.wrote?.(ms)
        engine()?.wrote?.(ms)
      },
      late: (problem) => {
        const error = new MandateError('BACKEND_UNAVAILABLE', problem, {})
        options.report({ during: `writing the log of peer '${self}'`, error })
      },
      failed: events.diskFailed,
    }),
  }
  return runtime
}

/** Replaces the peers. This process's own list takes precedence for addresses, because it may be newer. */
export function followPeers<ToPeer, FromHolder, ToHolder>(
  { self, peers, listed = {} }: HostOptions<ToPeer, FromHolder, ToHolder>,
  { transport, contacts }: PeerRuntime<ToPeer, FromHolder, ToHolder>,
  now: Readonly<Record<PeerId, string>>,
): void {
  for (const peer of Object.keys(peers)) {
    if (peer === self || now[peer] !== undefined) continue
    delete peers[peer]
    contacts.down(peer)
  }
  for (const [peer, address] of Object.entries(now)) peers[peer] = listed[peer] ?? address
  transport.followPeers?.()
}

/** Turns the links' events into tasks for the engine. */
export function linkEvents<ToPeer, FromHolder, ToHolder>(
  {
    contacts,
    clients,
    enqueue,
    membership,
    transport,
    peerRecords,
  }: PeerRuntime<ToPeer, FromHolder, ToHolder>,
  clock: Clock,
  engine: () => PeerEngine<ToPeer, FromHolder, ToHolder> | null,
  blankStatus: () => PeerStatus | Problem | undefined,
  onPeerUp: (peer: PeerId) => void,
): TransportEvents<ToPeer, FromHolder> {
  const linkOf = (client: ClientId): Link<ToHolder> => {
    const known = clients.get(client)
    const link = known ?? { host: null, send: (message) => transport.sendToClient(client, message) }
    if (known === undefined) clients.set(client, link)
    return link
  }
  return {
    peerUp: (peer, incarnation) =>
      enqueue(() => {
        const gone = contacts.up(peer, incarnation)
        engine()?.peerUp(peer, gone)
        onPeerUp(peer)
      }),
    peerDown: (peer) => enqueue(() => contacts.down(peer)),
    peerRefused: (peer) =>
      enqueue(() => {
        const gone = contacts.refused(peer)
        engine()?.peerRefused(peer, gone)
      }),
    peerMessage: (from, message) => {
      // Another process with another directory may connect as this peer before the task runs.
      const storageId = peerRecords.get(from)?.storageId
      enqueue(() => {
        contacts.heard(from, clock.monotonicMs())
        engine()?.fromPeer(from, message, storageId)
      })
    },
    clientMessage: (client, message) =>
      enqueue(() => {
        const link = linkOf(client)
        const present = engine()
        if (present === null) return answerOfBlank(link, message, membership, blankStatus())
        const refusal = present.refusal?.(message)
        if (refusal === undefined) present.gateway.fromHolder(link, message)
        else link.send(refusal)
      }),
    clientGone: (client) =>
      enqueue(() => {
        const link = clients.get(client)
        clients.delete(client)
        if (link !== undefined) engine()?.gateway.detached(link)
      }),
  }
}
