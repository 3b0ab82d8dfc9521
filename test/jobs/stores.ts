/** The stores that replicas can share in virtual time, with the faults that all of them have. */
import { memoName } from '../../src/backends/database/row-names.ts'
import { memory, type MemorySpace } from '../../src/backends/memory.ts'
import type { Backend, BackgroundFailure } from '../../src/contract/backend.ts'
import type { Clock } from '../../src/seams/clock.ts'
import type { Random } from '../../src/seams/random.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'
import { ModelProcess } from '../support/database/model-process.ts'
import { ModelServer } from '../support/database/model-server.ts'

export interface Connection {
  readonly candidateId: string
  readonly clock: Clock
  readonly leaseMs: number
  readonly logger: { warn(line: string): void }
  readonly onBackgroundFailure: (failure: BackgroundFailure) => void
}

type Faults = Pick<
  MemorySpace,
  'crash' | 'disconnect' | 'reconnect' | 'delayReplies' | 'loseReplies' | 'restart'
>

export interface Store {
  readonly faults: Faults
  connect(connection: Connection): Backend
  memo(election: string): string | null
  /** Only a database has one. */
  readonly server?: ModelServer
}

export function memoryStore(space: MemorySpace): Store {
  return {
    faults: space,
    connect: ({ leaseMs, ...options }) => memory({ ...options, space, timing: { leaseMs } }),
    memo: (election) => space.arbiter.memos.get(election) ?? null,
  }
}

/**
 * The database driver on a model server. Unlike the memory backend, it sends notifications and shows a standby who has
 * won.
 */
export function databaseStore(serverClock: ManualClock, random: Random): Store {
  const server = new ModelServer(serverClock)
  const links = new Map<Backend, { process: ModelProcess; replyMs: number; repliesToLose: number }>()
  const linkOf = (backend: Backend) => links.get(backend)!
  return {
    faults: {
      crash: (backend) => linkOf(backend).process.cut(),
      disconnect: (backend) => linkOf(backend).process.cut(),
      reconnect: (backend) => linkOf(backend).process.heal(),
      delayReplies: (backend, ms) => void (linkOf(backend).replyMs = ms),
      loseReplies: (backend, count) => void (linkOf(backend).repliesToLose = count ?? 1),
      restart: () => links.forEach((link) => link.repliesToLose++),
    },
    connect: ({ candidateId, clock, ...options }) => {
      // A replica's wall clock is right already, so the process must not step it.
      const own = { ...serverClock, ...clock, stepWall: () => undefined }
      const process = new ModelProcess(server, candidateId, { ...options, random, clock: own })
      const link = { process, replyMs: 1, repliesToLose: 0 }
      process.fate = () => {
        const losesReply = link.repliesToLose > 0
        if (losesReply) link.repliesToLose--
        return { replyMs: link.replyMs, losesReply }
      }
      links.set(process.backend, link)
      return process.backend
    },
    server,
    memo: (election) => server.read(memoName(election)).metadata,
  }
}
