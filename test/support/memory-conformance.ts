import type { Backend } from '../../src/contract/backend.ts'
import { memory, memorySpace } from '../../src/backends/memory.ts'
import { memoryCapabilities } from '../../src/backends/memory/driver.ts'
import type { ConformanceSetup, ConformanceWorld } from '../../src/testing/conformance.ts'
import { advanceUntil, manualClock } from '../../src/testing/manual-clock.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'

/** The drift that a `memorySpace` permits by default. */
const MAX_DRIFT = 0.001

/**
 * The memory backend, set up for the suite in virtual time. By default the arbiter's clock runs as fast, and those of the
 * candidates as slowly, as the permitted drift allows.
 */
export function memoryConformance({ arbiterRate = 1 + 0.99 * MAX_DRIFT } = {}): ConformanceSetup {
  return {
    name: 'memory',
    capabilities: memoryCapabilities,
    leaseMs: 1000,
    create: () => Promise.resolve(memoryWorld(arbiterRate)),
  }
}

function memoryWorld(arbiterRate: number): ConformanceWorld {
  const clock = manualClock({ rate: arbiterRate })
  const space = memorySpace({ clock, random: seededRandom(1) })
  const clocks = new Map<Backend, ManualClock>()
  return {
    candidate: (id) => {
      const own = clock.sibling({ rate: 1 - 0.99 * MAX_DRIFT })
      const backend = memory({ space, clock: own, candidateId: id, timing: { leaseMs: 1000 } })
      clocks.set(backend, own)
      return Promise.resolve(backend)
    },
    settle: (condition, withinMs) => advanceUntil(clock, condition, withinMs),
    advance: (ms) => clock.advanceAsync(ms),
    crash: (backend) => space.crash(backend),
    restartArbiter: () => space.restart(),
    disconnect: (backend) => space.disconnect(backend),
    reconnect: (backend) => space.reconnect(backend),
    loseNextReply: (backend) => space.loseReplies(backend),
    delayReplies: (backend, ms) => space.delayReplies(backend, ms),
    evidence: (id) => space.evidence(id),
    openHandles: () =>
      [...clocks].flatMap(([backend, own]) => {
        const timers = own.pendingTimers()
        return timers === 0 ? [] : [`${timers} timers of ${backend.defaultCandidateId}`]
      }),
    close: () => Promise.resolve(),
  }
}
