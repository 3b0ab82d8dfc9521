/** A peer of the random world: its state, its disk, and what is on the way to it. */
import type { PeerId } from '../../../src/embedded/protocols/quorum/types.ts'
import { createRaft } from '../../../src/embedded/protocols/raft/state.ts'
import type { Raft } from '../../../src/embedded/protocols/raft/state.ts'
import type {
  Entry,
  HardState,
  RaftEffect,
  RaftMessage,
  RaftTimer,
} from '../../../src/embedded/protocols/raft/types.ts'
import { scriptedTiming } from './scenario-cluster.ts'

export interface Disk {
  hardState: HardState
  entries: Entry<string>[]
}

export interface WorldPeer {
  readonly id: PeerId
  /** The storage id of a disk that took the place of a lost one. */
  readonly storage: string | undefined
  /** Grows with each disk of this peer. 0: the first one. */
  readonly age: number
  /** It has no data, and the cluster has not let it in yet. */
  isBlank: boolean
  readonly disk: Disk
  raft: Raft<string>
  alive: boolean
  /** Grows at each crash: what the old process had begun does not reach the new one. */
  incarnation: number
  durable: number
  writes: Extract<RaftEffect<string>, { type: 'persist' }>[]
  gated: { readonly after: number; readonly to: PeerId; readonly message: RaftMessage<string> }[]
  readonly timers: Map<RaftTimer, number>
}

export function newPeer(id: PeerId, voters: readonly PeerId[], age = 0): WorldPeer {
  const storage = age === 0 ? undefined : `${id}${age}`
  const disk: Disk = { hardState: { term: 0, votedFor: null }, entries: [] }
  const options = { ...scriptedTiming, self: id, configuration: { voters }, disk: storage }
  return {
    id,
    storage,
    age,
    disk,
    raft: createRaft<string>(options, disk),
    isBlank: storage !== undefined,
    alive: storage === undefined,
    incarnation: 0,
    durable: 0,
    writes: [],
    gated: [],
    timers: new Map(),
  }
}
