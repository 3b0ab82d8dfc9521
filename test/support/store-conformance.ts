/** Stores in memory, with faulty connections, set up for the conformance suite. */
import type { Backend, BackendCapabilities } from '../../src/contract/backend.ts'
import type { BackendOptions } from '../../src/runtime/define-backend.ts'
import type { ConformanceSetup, ConformanceWorld } from '../../src/testing/conformance.ts'
import { DocumentedStore } from './documented-store.ts'
import type { StoreClient } from './documented-store.ts'
import { FaultyLink } from './faulty-link.ts'
import { advanceUntil, manualClock } from '../../src/testing/manual-clock.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'

const MAX_DRIFT = 0.001

export interface StoreProcess {
  readonly clock: ManualClock
  readonly link: FaultyLink
  readonly options: BackendOptions
}

/** The store of `examples/custom-backend/driver.ts`. `connect` creates the backend of one process. */
export function storeConformance(
  name: string,
  capabilities: BackendCapabilities,
  connect: (store: StoreClient, options: BackendOptions) => Backend,
): ConformanceSetup {
  return linkedConformance(name, capabilities, (storeClock) => {
    const store = new DocumentedStore(storeClock)
    return ({ clock, link, options }) => connect(store.client(clock, link), options)
  })
}

/** `start` creates the store, and returns a function that creates the backend of one process. */
export function linkedConformance(
  name: string,
  capabilities: BackendCapabilities,
  start: (clock: ManualClock) => (process: StoreProcess) => Backend,
): ConformanceSetup {
  return {
    name,
    capabilities,
    absent: {
      restartArbiter: 'its store does not restart',
      evidence: 'it frees an election by expiry alone',
    },
    leaseMs: 1000,
    create: () => Promise.resolve(world(start)),
  }
}

function world(start: (clock: ManualClock) => (process: StoreProcess) => Backend): ConformanceWorld {
  const clock = manualClock({ rate: 1 + 0.99 * MAX_DRIFT })
  const connect = start(clock)
  const processes = new Map<Backend, { readonly link: FaultyLink; readonly own: ManualClock }>()
  const of = (backend: Backend): FaultyLink => {
    const known = processes.get(backend)
    if (known === undefined) throw new Error('a backend of another world')
    return known.link
  }
  return {
    candidate: (id) => {
      const own = clock.sibling({ rate: 1 - 0.99 * MAX_DRIFT })
      const link = new FaultyLink(clock, own)
      const options = {
        clock: own,
        defaultCandidateId: id,
        timing: { leaseMs: 1000, maxClockDrift: MAX_DRIFT, tickMs: 1 },
        onBackgroundFailure: () => undefined,
      }
      const backend = connect({ clock: own, link, options })
      processes.set(backend, { link, own })
      return Promise.resolve(backend)
    },
    settle: (condition, withinMs) => advanceUntil(clock, condition, withinMs),
    advance: (ms) => clock.advanceAsync(ms),
    crash: (backend) => void (of(backend).isDead = true),
    disconnect: (backend) => void (of(backend).isCut = true),
    reconnect: (backend) => void (of(backend).isCut = false),
    loseNextReply: (backend) => void (of(backend).losesNextReply = true),
    delayReplies: (backend, ms) => void (of(backend).replyDelayMs = ms),
    openHandles: () =>
      [...processes.values()].flatMap(({ link, own }) => {
        const timers = link.isDead ? 0 : own.pendingTimers()
        return timers === 0 ? [] : [`${timers} timers`]
      }),
    close: () => Promise.resolve(),
  }
}
