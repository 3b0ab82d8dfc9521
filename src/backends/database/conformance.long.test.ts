import { describe, it } from 'vitest'
import { modelCapabilities, ModelProcess } from '../../../test/support/database/model-process.ts'
import { ModelServer } from '../../../test/support/database/model-server.ts'
import type { Backend } from '../../contract/backend.ts'
import { backendConformance, type ConformanceWorld } from '../../testing/conformance.ts'
import { advanceUntil, manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'

function world(hasNotifications: boolean): ConformanceWorld {
  const clock = manualClock()
  const server = new ModelServer(clock, { hasNotifications })
  const random = seededRandom(1)
  const processes = new Map<Backend, ModelProcess>()
  const of = (backend: Backend): ModelProcess => processes.get(backend)!
  return {
    candidate: async (id) => {
      const process = new ModelProcess(server, id, { random })
      processes.set(process.backend, process)
      return process.backend
    },
    settle: (condition, withinMs) => advanceUntil(clock, condition, withinMs),
    advance: (ms) => clock.advanceAsync(ms),
    crash: (backend) => {
      of(backend).cut()
      processes.delete(backend)
    },
    disconnect: (backend) => of(backend).cut(),
    reconnect: (backend) => of(backend).heal(),
    loseNextReply: (backend) => {
      let requests = 0
      of(backend).fate = () => ({ losesReply: ++requests === 1 })
    },
    delayReplies: (backend, replyMs) => void (of(backend).fate = () => ({ replyMs })),
    openHandles: () =>
      [...processes.values()].flatMap((each) => (each.clock.pendingTimers() > 0 ? [each.id] : [])),
    close: () => Promise.resolve(),
  }
}

describe.each([true, false])('the driver on a model table, with notices: %s', (hasNotifications) => {
  const cases = backendConformance({
    name: 'model',
    capabilities: modelCapabilities,
    leaseMs: 1000,
    absent: {
      restartArbiter: 'the simulation replaces the server',
      evidence: 'the simulation ends connections',
    },
    create: async () => world(hasNotifications),
  })
  for (const { theme, name, run, skipped } of cases) if (skipped === undefined) it(`${theme}: ${name}`, run)
})
