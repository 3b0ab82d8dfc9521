import type { Leadership } from '../../../src/election/leadership/leadership.ts'
import { advanceUntil, manualClock } from '../../../src/testing/manual-clock.ts'
import { seededRandom } from '../../../src/testing/seeded-random.ts'
import { ModelProcess, type Adapter } from './model-process.ts'
import { ModelServer, type ServerKind } from './model-server.ts'

export const LEASE_MS = 1000

/** A model server and its processes, for tests that tell one story. */
export function scene(kind: ServerKind = {}) {
  const clock = manualClock()
  const server = new ModelServer(clock, kind)
  const random = seededRandom(1)
  const start = (id: string, leaseMs = LEASE_MS, adapt?: Adapter): ModelProcess =>
    new ModelProcess(server, id, { random, leaseMs }, adapt)

  /** Advances the clock until `promise` settles. */
  const within = async <T>(ms: number, promise: Promise<T>): Promise<T> => {
    let isSettled = false
    void Promise.allSettled([promise]).then(() => (isSettled = true))
    if (!(await advanceUntil(clock, () => isSettled, ms))) throw new Error(`nothing happened within ${ms} ms`)
    return promise
  }
  const lead = (process: ModelProcess, name = 'job'): Promise<Leadership> =>
    within(10 * LEASE_MS, process.election(name).campaign())
  /** Wins the elections `job-0`, `job-1` and so on. */
  const leadMany = (process: ModelProcess, count: number): Promise<Leadership[]> =>
    within(
      10 * LEASE_MS,
      Promise.all(Array.from({ length: count }, (_, index) => process.election(`job-${index}`).campaign())),
    )

  return { clock, server, start, within, lead, leadMany }
}

/**
 * A scene with two processes that have seen no sign of data loss for several leases. `a` leads `third`, and `b` leads
 * `other`.
 */
export async function twoProcesses(kind: ServerKind = {}) {
  const stage = scene(kind)
  const [a, b] = [stage.start('a'), stage.start('b')]
  await stage.lead(b, 'other')
  await stage.lead(a, 'third')
  await stage.clock.advanceAsync(3 * LEASE_MS)
  return { ...stage, a, b }
}
