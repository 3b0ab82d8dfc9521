/** The names that `testCluster()` and its processes had in 0.1.0. */
/* oxlint-disable typescript/no-deprecated -- they refer to each other */
import { unknownOptions } from '../input/unknown-options.ts'
import { testCluster } from './test-cluster.ts'
import type { ForcedLoss, TestCluster, TestClusterOptions, TestProcess } from './test-cluster.ts'

/** @deprecated Use `TestClusterOptions`. */
export type RehearsalOptions = TestClusterOptions

/** @deprecated Use `TestProcess`. */
export interface RehearsedProcess extends TestProcess {
  /** @deprecated Use `disconnect()`. */
  blackHole(): void
  /** @deprecated Use `reconnect()`. */
  isHeard(): void
  /** @deprecated Use `crash()`. */
  crashes(): void
  /** @deprecated Use `stall()`. */
  stalls(ms: number): Promise<void>
  /** @deprecated Use `suspend()`. */
  suspends(ms: number): Promise<void>
  /** @deprecated Use `forceLoss()`. */
  loses(election: string, reason: ForcedLoss): Promise<void>
}

/** @deprecated Use `TestCluster`. */
export interface Rehearsal extends TestCluster {
  process(id: string): RehearsedProcess
  /** @deprecated Use `advance()`. */
  passes(ms: number): Promise<void>
  /** @deprecated Use `flap()`. */
  flaps(...args: Parameters<TestCluster['flap']>): Promise<void>
}

/** @deprecated Use `testCluster()`. */
export function rehearsal(options: TestClusterOptions = {}): Rehearsal {
  const known = ['leaseMs', 'seed']
  const unknown = unknownOptions(options, known)
  if (unknown !== undefined) process.emitWarning(unknown.message, 'MandateWarning')
  const cluster = testCluster(
    Object.fromEntries(Object.entries(options).filter(([key]) => known.includes(key))),
  )
  const start = cluster.process.bind(cluster)
  return Object.assign(cluster, {
    passes: (ms: number) => cluster.advance(ms),
    flaps: (...args: Parameters<TestCluster['flap']>) => cluster.flap(...args),
    process: (id: string) => withFormerNames(start(id)),
  })
}

function withFormerNames(process: TestProcess): RehearsedProcess {
  return Object.assign(process, {
    blackHole: () => process.disconnect(),
    isHeard: () => process.reconnect(),
    crashes: () => process.crash(),
    stalls: (ms: number) => process.stall(ms),
    suspends: (ms: number) => process.suspend(ms),
    loses: (election: string, reason: ForcedLoss) => process.forceLoss(election, reason),
  })
}
