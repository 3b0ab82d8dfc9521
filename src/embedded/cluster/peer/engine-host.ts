/** Builds the `EngineHost` through which an engine uses its peer. */
import type { Founding } from '../wire/founding.ts'
import type { LogRecord } from '../wire/messages.ts'
import type { EngineHost, HostOptions } from './peer-engine.ts'
import { followPeers, type PeerLife } from './peer-life.ts'
import { peerStatus } from './peer-status.ts'

interface Surroundings extends Pick<EngineHost<never, never>, 'memos' | 'beatHolders'> {
  /** Whether this peer has bootstrapped or joined the cluster in this process. */
  readonly isNew: boolean
  isStopped(): boolean
  /** Called in a turn. */
  startOver(reason: string): void
}

export function engineHost<ToPeer, FromHolder, ToHolder>(
  options: HostOptions<ToPeer, FromHolder, ToHolder>,
  life: PeerLife<ToPeer, FromHolder, ToHolder>,
  founding: Founding,
  { memos, beatHolders, isNew, isStopped, startOver }: Surroundings,
): EngineHost<ToPeer, ToHolder> {
  const { self } = options
  const { recovered, membership, peerRecords, replaces, contacts, transport, timers, disk, enqueue } = life
  const { incarnation, storageId, records } = recovered
  const { tokenFloor, members } = founding
  const [firstFounder = null] = isNew && !replaces && self in members ? Object.keys(members).toSorted() : []
  const foundingRecords: readonly LogRecord[] =
    founding.id === '' && !replaces ? [] : [{ type: 'founding', ...founding, ...(replaces && { replaces }) }]
  return {
    incarnation,
    storageId,
    tokenFloor,
    records,
    contacts,
    memos,
    transport,
    timers,
    disk,
    enqueue,
    beatHolders,
    processNumber: incarnation % 2 ** 21,
    founder: firstFounder,
    replacedBy: replaces ? storageId : undefined,
    memberRecords: () => [
      ...foundingRecords,
      ...[...peerRecords.values()].map((record) => ({ type: 'peer', ...record }) as const),
    ],
    allKnowSnapshots: () => membership?.allAreNew !== false,
    sawOldVersion: () => membership?.sawOldVersion === true,
    isOldVersion: (peer) => membership?.isOldVersion(peer) === true,
    status: () => peerStatus(options, life),
    get stopped() {
      return isStopped() || life.isOver
    },
    followPeers: (peers) => followPeers(options, life, peers),
    leaderless: () => membership?.leaderless(),
    startOver: (reason) => enqueue(() => startOver(reason)),
  }
}
