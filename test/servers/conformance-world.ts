/** A world of the conformance suite with real servers. Every candidate reaches them through proxies of its own. */
import { describe, expect, it, vi } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import type { Clock } from '../../src/seams/clock.ts'
import {
  backendConformance,
  type ConformanceSetup,
  type ConformanceWorld,
} from '../../src/testing/conformance.ts'
import { mortalClock, type MortalClock } from '../integration/mortal-clock.ts'
import { watchSockets } from '../integration/open-sockets.ts'
import { unlessStalled } from '../integration/stalls.ts'
import { ownCases } from '../conformance/own-cases.ts'
import { inRealTime } from '../conformance/real-time.ts'
import { FaultProxy, type Matcher } from './proxy.ts'

export interface ServerWorldOptions {
  /** `host:port` of each server. */
  readonly servers: readonly string[]
  /** Creates a backend with the servers at these addresses, in the order of `servers`. */
  backend(addresses: readonly string[], process: { readonly id: string; readonly clock: Clock }): Backend
  /** Recognises a request whose reply can be lost, among the pieces of a stream. @default any */
  readonly isRequest?: Matcher
  /** False: the application owns the client of the service, which keeps its sockets. @default true */
  readonly ownsSockets?: boolean | undefined
  restartServers(): Promise<void>
  /** Makes the servers treat the process of this candidate as dead. */
  evidence?(id: string): Promise<void>
  close(): Promise<void>
}

interface Candidate {
  readonly proxies: readonly FaultProxy[]
  readonly clock: MortalClock
  readonly id: string
  dead: boolean
}

export function serverWorld(options: ServerWorldOptions): ConformanceWorld {
  const candidates = new Map<Backend, Candidate>()
  const sockets = watchSockets()
  const of = (backend: Backend): Candidate => {
    const candidate = candidates.get(backend)
    if (candidate === undefined) throw new Error('not a candidate of this world')
    return candidate
  }
  const each = (backend: Backend, hurt: (proxy: FaultProxy) => unknown): Promise<unknown> =>
    Promise.all(of(backend).proxies.map(hurt))
  const end = async ({ proxies, clock }: Candidate): Promise<void> => {
    clock.stop()
    await Promise.all(proxies.map((proxy) => proxy.close()))
  }
  return {
    candidate: async (id) => {
      const proxies = await FaultProxy.toAll(options.servers)
      const clock = mortalClock()
      const addresses = proxies.map(({ address }) => address)
      const backend = options.backend(addresses, { id, clock })
      candidates.set(backend, { proxies, clock, id, dead: false })
      return backend
    },
    ...inRealTime,
    crash: async (backend) => {
      const candidate = of(backend)
      candidate.dead = true
      await end(candidate)
    },
    restartArbiter: () => options.restartServers(),
    ...(options.evidence === undefined ? {} : { evidence: (id) => options.evidence?.(id) }),
    disconnect: async (backend) => void (await each(backend, (proxy) => proxy.blackHole())),
    reconnect: async (backend) => void (await each(backend, (proxy) => proxy.heal())),
    loseNextReply: async (backend) =>
      void (await each(backend, (proxy) => proxy.loseReply(options.isRequest))),
    delayReplies: async (backend, ms) => void (await each(backend, (proxy) => proxy.delay(ms, 'down'))),
    openHandles: () =>
      [...candidates.values()].flatMap(({ proxies, clock, id, dead }) => {
        if (dead) return []
        const open = options.ownsSockets === false ? 0 : sockets.to(proxies.map(({ port }) => port))
        return [
          ...(clock.pending() === 0 ? [] : [`${clock.pending()} timers of ${id}`]),
          ...(open === 0 ? [] : [`${open} sockets of ${id}`]),
        ]
      }),
    close: async () => {
      sockets.close()
      for (const candidate of candidates.values()) await end(candidate)
      await options.close()
    },
  }
}

export interface ServerSuite extends ConformanceSetup {
  /** The number of cases that run together, because they mostly wait. @default 6 */
  readonly concurrency?: number
  /** @default false */
  readonly watchesMemos?: boolean
  /** A case that fails during a longer pause of this process is repeated. @default a third of the lease */
  readonly toleratedStallMs?: number
  /** The longest time since then that the server took for any answer. @default it is not measured */
  readonly server?: { slowestMs(since: number): number }
}

/** The cases of this theme make hundreds of requests at once. That would delay the sessions of other cases. */
const RUNS_ALONE = 'many elections'

/** Registers every case that applies. A test of its own checks the reasons of the others. */
export function playOnServers(suite: ServerSuite, leftOut: readonly string[]): void {
  const { concurrency = 6, leaseMs = 2000, toleratedStallMs = leaseMs / 3, server } = suite
  vi.setConfig({ maxConcurrency: concurrency, testTimeout: 180_000 })
  const cases = backendConformance(suite)
  describe(`${suite.name} conforms`, () => {
    for (const { theme, name, skipped, run } of [...cases, ...ownCases(suite, suite)])
      if (skipped === undefined)
        it(
          `${theme}: ${name}`,
          { concurrent: theme !== RUNS_ALONE },
          unlessStalled(run, toleratedStallMs, server),
        )
  })
  it(`${suite.name} leaves out only the declared cases`, () => {
    const toldByFacts = /^(it supports|it does not support|its (order|transfer) is) /
    const reasons = cases.flatMap(({ skipped }) => (skipped === undefined ? [] : [skipped]))
    const declared = new Set(reasons.filter((reason) => !toldByFacts.test(reason)))
    expect([...declared].toSorted()).toEqual([...leftOut].toSorted())
  })
}
