/** The stories of the trials. Each is short, because it is played once for each fault at each of its requests. */
import type { Stage } from './stage.ts'

export interface Story {
  /** Faults hit the requests that are sent in this period, in ms. */
  readonly faultsMs: readonly [from: number, to: number]
  readonly script: readonly (readonly [atMs: number, act: (stage: Stage) => void])[]
}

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
