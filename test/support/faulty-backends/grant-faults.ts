import type { Backend, Session } from '../../../src/contract/backend.ts'
import { memoryConformance } from '../memory-conformance.ts'
import type { FaultyBackend, FaultyCandidacy } from './inject-fault.ts'

/** Leaderships that are granted too early, or to the wrong candidate. */
export const grantFaults: Readonly<Record<string, FaultyBackend>> = {
  'priorities that are ignored': {
    caughtBy: 'a higher priority leads first among those who wait',
    request: () => ({ priority: 0 }),
  },
  'a leader that resigned and wins before those who wait': {
    caughtBy: 'a leader that resigns and enters again at once leads after those who wait',
    create: () => {
      let first: Session | undefined
      return {
        events: ({ on, session, candidacy }) => {
          first ??= session
          return { won: (grant) => (session === first ? on.won(grant) : void candidacy.leave({})) }
        },
      }
    },
  },
  // hashicorp/consul#9788, etcdctl lock 3.4: two holders for seconds.
  'grants after half a lease': {
    caughtBy: [
      'the leadership of a disconnected leader ends before another candidate wins',
      'a cut much shorter than the lease costs nobody the leadership',
      'a loss is told in order: invalid, then aborted, then lost; all before another leads',
    ],
    setup: () => memoryConformance({ arbiterRate: 2 }),
  },
  // client-go tolerates skew between clocks, and says that it does not tolerate skew of their rates.
  'grants that ignore clock drift': {
    caughtBy: 'the leadership of a disconnected leader ends before another candidate wins',
    setup: () => memoryConformance({ arbiterRate: 1.006 }),
  },
  'evidence of death that ends a lease in time mode': {
    caughtBy: 'evidence of death does not shorten a lease in time mode',
    create: () => {
      const open = new Map<string, { readonly backend: Backend; readonly session: Session }>()
      return {
        share: async ({ backend }, request, o) => {
          const share = await backend.share(request, o)
          open.set(request.candidateId, { backend, session: share.session })
          return share
        },
        world: () => ({
          evidence: (id) => {
            const ticket = open.get(id)?.session.ticket?.()
            const other = [...open].find(([each]) => each !== id)?.[1].backend
            if (ticket !== undefined) void other?.releaseSession?.(ticket, {})
          },
        }),
      }
    },
  },
  // The bully algorithm as it was first described.
  'a leader pushed out by a higher priority': {
    caughtBy: 'a higher priority does not push out a leader',
    create: () => {
      let leader: FaultyCandidacy | undefined
      return {
        events: (candidacy) => {
          const before = leader
          if (before !== undefined && before.request.priority < candidacy.request.priority) {
            queueMicrotask(() => {
              before.on.ended({ reason: 'superseded' })
              void before.candidacy.leave({})
            })
          }
          return {
            won: (grant) => {
              candidacy.on.won(grant)
              leader = candidacy
            },
          }
        },
      }
    },
  },
  // A queue in a store: the waiting candidate watches its predecessor, and does not check again which one is first.
  'a waiting candidate that wins when the one before it leaves': {
    caughtBy: 'a waiting candidate that leaves does not make the one behind it lead',
    create: () => {
      const queue: FaultyCandidacy[] = []
      return {
        candidacy: (state) => {
          queue.push(state)
          return {
            leave: (o) => {
              const next = queue[queue.indexOf(state) + 1]
              const sentAt = state.env.clock.holderInstant()
              next?.on.won({ token: 1_000_000n, renewal: { sentAt, grantedMs: 1000 } })
              return state.candidacy.leave(o)
            },
          }
        },
      }
    },
  },
}
