/** Replicas of one spread in virtual time, with a record of every leadership of a key. */
import type { Backend } from '../../src/contract/backend.ts'
import type { Drain } from '../../src/seams/drain.ts'
import type {
  KeyLeadership,
  KeyWork,
  Spread,
  SpreadLeadOptions,
  SpreadOptions,
} from '../../src/spread/index.ts'
import { spreadSettings } from '../../src/spread/options.ts'
import { ReplicaSpread } from '../../src/spread/spread.ts'
import { testCluster } from '../../src/testing/test-cluster.ts'
import type { TestCluster, TestProcess } from '../../src/testing/test-cluster.ts'

export const LEASE_MS = 3000
export const SETTLE_MS = 5000

export interface TestReplica {
  readonly process: TestProcess
  readonly spread: Spread
  readonly running: Promise<void>
}

export interface ReplicaOptions extends SpreadLeadOptions, Pick<SpreadOptions, 'candidate' | 'logger'> {
  readonly work?: KeyWork
  readonly drain?: Drain
  readonly backend?: (process: TestProcess) => Backend
}

export const tenants = (count: number): string[] => Array.from({ length: count }, (_, n) => `tenant-${n}`)

export class SpreadWorld {
  readonly cluster: TestCluster
  readonly live = new Set<TestReplica>()
  readonly started: KeyLeadership[] = []
  /** Leaderships that began while an earlier one of their key was valid, or without a higher token. */
  readonly violations: string[] = []
  keys: readonly string[]
  readonly #newest = new Map<string, KeyLeadership>()
  #count = 0

  constructor(keys: readonly string[], seed = 1) {
    this.keys = keys
    this.cluster = testCluster({ leaseMs: LEASE_MS, seed })
  }

  add(options: ReplicaOptions = {}): TestReplica {
    const { work, drain, backend, candidate, logger, ...ofLead } = options
    const process = this.cluster.process(`r${this.#count++}`)
    const settings = spreadSettings({
      name: 'tenants',
      backend: backend?.(process) ?? process.backend,
      candidate: { id: process.id, ...candidate },
      settleMs: SETTLE_MS,
      logger,
    })
    const spread = new ReplicaSpread(settings, drain)
    spread.setKeys(this.keys)
    const running = spread.lead((key, leadership) => {
      this.#record(leadership)
      return work === undefined ? leadership.lost : work(key, leadership)
    }, ofLead)
    const replica = { process, spread, running }
    this.live.add(replica)
    return replica
  }

  /** Starts replicas together, and waits until every key is led. */
  async start(count: number, options?: ReplicaOptions): Promise<TestReplica[]> {
    const replicas = Array.from({ length: count }, () => this.add(options))
    await this.untilAllLed()
    return replicas
  }

  stop(replica: TestReplica): Promise<void> {
    this.live.delete(replica)
    return this.cluster.run(replica.spread.close())
  }

  kill(replica: TestReplica): void {
    this.live.delete(replica)
    replica.process.crash()
  }

  setKeys(keys: readonly string[]): void {
    this.keys = keys
    for (const { spread } of this.live) spread.setKeys(keys)
  }

  loads(): number[] {
    return [...this.live].map(({ spread }) => spread.state.ledKeys)
  }

  untilAllLed(withinMs?: number): Promise<void> {
    const isLed = (key: string): boolean => [...this.live].some(({ spread }) => spread.leadershipOf(key))
    return this.cluster.until(() => this.keys.every(isLed), withinMs)
  }

  #record(leadership: KeyLeadership): void {
    const { key, token, candidateId } = leadership
    const before = this.#newest.get(key)
    this.#newest.set(key, leadership)
    this.started.push(leadership)
    if (before === undefined) return
    if (before.isValid()) this.violations.push(`${before.candidateId} and ${candidateId} both lead ${key}`)
    if (token < before.token || (token === before.token && candidateId !== before.candidateId))
      this.violations.push(`the token of ${key} went from ${before.token} to ${token}`)
  }
}
