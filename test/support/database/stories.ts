/** The stories of the trials. Each is short, because it is played once for each fault at each of its requests. */
import { lockElectionName } from '../../../src/lock-contract/stored-names.ts'
import type { Stage } from './stage.ts'

export interface Story {
  /** Faults hit the requests that are sent in this period, in ms. */
  readonly faultsMs: readonly [from: number, to: number]
  /** It is played only on the kind of server that has marks. */
  readonly needsMarks?: true
  readonly script: readonly (readonly [atMs: number, act: (stage: Stage) => void])[]
}

const LOCK = lockElectionName('shop', 'x')

export const STORIES = {
  /** The first leader of a new store hands over. Its successor crashes, and a newcomer starts in its place. */
  handover: {
    faultsMs: [0, 2300],
    script: [
      [0, (stage) => stage.campaign('a', 'job')],
      [50, (stage) => stage.campaign('b', 'job')],
      [500, (stage) => stage.resign('a', 'job')],
      [1000, (stage) => stage.crash('b')],
      [1050, (stage) => stage.campaign('c', 'job')],
    ],
  },

  /** A process that leads `other` gives up two campaigns for `job`, which must then be free for a rival. */
  cancellation: {
    faultsMs: [100, 1300],
    script: [
      [0, (stage) => stage.campaign('a', 'other')],
      [100, (stage) => stage.attempt('a', 'job', 'during its bid')],
      [300, (stage) => stage.attempt('a', 'job', 'if its bid fails')],
      [1200, (stage) => stage.campaign('b', 'job')],
    ],
  },

  /** One election goes to a rival and back while another stays with its leader, also through a failover without loss. */
  'two-elections': {
    faultsMs: [700, 1800],
    script: [
      [0, (stage) => stage.campaign('a', 'job')],
      [0, (stage) => stage.campaign('a', 'other')],
      [50, (stage) => stage.campaign('b', 'job')],
      [700, (stage) => stage.resign('a', 'job')],
      [1100, (stage) => stage.resign('b', 'job')],
      [1300, (stage) => stage.failOver()],
    ],
  },

  /** A lock goes to the first in its line, whose successor in that line has crashed. */
  'lock-line': {
    faultsMs: [0, 330],
    script: [
      [0, (stage) => stage.campaign('a', LOCK)],
      [30, (stage) => stage.campaign('b', LOCK)],
      [60, (stage) => stage.campaign('c', LOCK)],
      [100, (stage) => stage.resign('a', LOCK)],
      [140, (stage) => stage.crash('c')],
      [170, (stage) => stage.resign('b', LOCK)],
    ],
  },

  /** A process bids for a lock without reading it, and gives up: once while it has no row, and once after a release. */
  'lock-guess': {
    faultsMs: [100, 800],
    script: [
      [0, (stage) => stage.campaign('a', 'other')],
      [100, (stage) => stage.attempt('a', LOCK, 'at once')],
      [400, (stage) => stage.attempt('a', LOCK, 'at once')],
      [700, (stage) => stage.campaign('b', LOCK)],
    ],
  },

  /** A lock's token is raised without a waiter and with one, then while the lock is released, and then by its next owner. */
  'lock-raise': {
    faultsMs: [1200, 1500],
    script: [
      [0, (stage) => stage.campaign('a', LOCK)],
      [0, (stage) => stage.campaign('b', 'other')],
      [1200, (stage) => stage.passOn('a', LOCK)],
      [1220, (stage) => stage.campaign('b', LOCK)],
      [1260, (stage) => stage.passOn('a', LOCK)],
      [1300, (stage) => stage.passOn('a', LOCK)],
      [1340, (stage) => stage.passOn('a', LOCK)],
      [1340.5, (stage) => stage.resign('a', LOCK)],
      [1420, (stage) => stage.passOn('b', LOCK)],
    ],
  },

  /**
   * One fenced transaction commits after its lock's token was raised, a second takes its mark only after a release, and a
   * third stays open for longer than it may.
   */
  'fenced-transactions': {
    faultsMs: [1200, 1750],
    needsMarks: true,
    script: [
      [0, (stage) => stage.campaign('a', LOCK)],
      [0, (stage) => stage.campaign('b', 'other')],
      [1200, (stage) => stage.transact('a', LOCK, { commitMs: 60 })],
      [1210, (stage) => stage.passOn('a', LOCK)],
      [1400, (stage) => stage.campaign('b', LOCK)],
      [1450, (stage) => stage.transact('a', LOCK, { takeMs: 60, commitMs: 10 })],
      [1460, (stage) => stage.resign('a', LOCK)],
      [1600, (stage) => stage.transact('b', LOCK, { commitMs: 1600 })],
      [1610, (stage) => stage.resign('b', LOCK)],
      [3000, () => undefined],
    ],
  },

  /** A leader is frozen inside a fenced transaction, and commits as soon as it wakes up. */
  'frozen-transaction': {
    faultsMs: [50, 1500],
    needsMarks: true,
    script: [
      [0, (stage) => stage.campaign('a', 'job')],
      [50, (stage) => stage.campaign('b', 'job')],
      [200, (stage) => stage.transact('a', 'job', { commitMs: 50 })],
      [210, (stage) => stage.stall('a', 2500)],
    ],
  },

  /** A function is frozen for so long that a newcomer deletes its session. It thaws, and wants that newcomer's lock. */
  thaw: {
    faultsMs: [11_950, 12_500],
    script: [
      [0, (stage) => stage.campaign('a', 'job')],
      [100, (stage) => stage.stall('a', 11_900)],
      [11_000, (stage) => stage.campaign('b', 'job')],
      [11_950, (stage) => stage.campaign('b', LOCK)],
      [12_000, (stage) => stage.campaign('a', LOCK)],
      [12_200, (stage) => stage.resign('b', LOCK)],
    ],
  },

  /** Somebody deletes the row of an election that has a leader and a standby. */
  'deleted-row': {
    faultsMs: [300, 1300],
    script: [
      [0, (stage) => stage.campaign('a', 'job')],
      [50, (stage) => stage.campaign('b', 'job')],
      [400, (stage) => stage.deleteRow('job')],
    ],
  },
} as const satisfies Record<string, Story>
