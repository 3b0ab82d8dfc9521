import type { Leadership } from '../../../src/election/leadership.ts'
import { advanceUntil, manualClock } from '../../../src/testing/manual-clock.ts'
import { seededRandom } from '../../../src/testing/seeded-random.ts'
import { ModelProcess } from './model-process.ts'
import { ModelServer, type ServerKind } from './model-server.ts'

export const LEASE_MS = 1000

/** A model server and its processes, for tests that tell one story. */
export function scene(kind: ServerKind = {}) {
  const clock = manualClock()
  const server = new ModelServer(clock, kind)
  const random = seededRandom(1)
  const start = (id: string, leaseMs = LEASE_MS): ModelProcess =>
    new ModelProcess(server, id, { random, leaseMs })

  /** Advances the clock until `promise` settles. */
  const within = async <T>(ms: number, promise: Promise<T>): Promise<T> => {
    let isSettled = false
    void Promise.allSettled([promise]).then(() => (isSettled = true))
    if (!(await advanceUntil(clock, () => isSettled, ms))) throw new Error(`nothing happened within ${ms} ms`)
    return promise
  }
  const lead = (process: ModelProcess, name = 'job'): Promise<Leadership> =>
    within(10 * LEASE_MS, process.election(name).campaign())

  return { clock, server, start, within, lead }
}
