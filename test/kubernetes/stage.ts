/** Processes with the Kubernetes backend, and an API server with faults that a real one does not show on demand. */
import { vi } from 'vitest'
import { createElection, type Election } from '../../src/election/election.ts'
import { mortalClock, type MortalClock } from '../integration/mortal-clock.ts'
import { watchSockets } from '../integration/open-sockets.ts'
import { defineStore } from '../../src/runtime/define-store.ts'
import type { BackgroundFailure, Memo } from '../../src/contract/backend.ts'
import type { ClusterAccess } from '../../src/backends/kubernetes/access/access.ts'
import { KubernetesDriver } from '../../src/backends/kubernetes/driver.ts'
import { resolveDurations, type DurationOptions } from '../../src/backends/kubernetes/duration-options.ts'
import { ServerStart } from '../../src/backends/kubernetes/server-start.ts'
import { Sightings } from '../../src/runtime/record-store/sightings.ts'
import type { Clock } from '../../src/seams/clock.ts'
import { manualClock } from '../../src/testing/manual-clock.ts'
import { FakeApiServer } from './fake-api-server.ts'

// The tests mostly wait.
vi.setConfig({ maxConcurrency: 8 })

interface Process {
  readonly clock: MortalClock
  readonly failures: BackgroundFailure[]
  readonly memo: Memo
  election(id: string, name?: string): Election
  close(): Promise<void>
}

interface Stage {
  readonly api: FakeApiServer
  process(options?: DurationOptions): Process
  /** The open sockets of all processes here to the API server. */
  openSockets(): number
  holder(): unknown
  version(): string | undefined
  /** The requests for Leases. Watches don't count. */
  requests(): readonly string[]
}

type Finished = (end: () => Promise<void>) => void

/**
 * As `stage`, on a clock that advances by at most 10 ms in a turn of the event loop. The server is in this process, so a
 * busy machine cannot make its answers late.
 */
export async function steadyStage(finished: Finished): Promise<Stage & { readonly clock: Clock }> {
  const clock = manualClock({ wallMs: Date.now() })
  const steps = setInterval(() => clock.advance(10), 4)
  finished(async () => clearInterval(steps))
  return { ...(await stage(finished, clock)), clock }
}

/** An API server, and processes that end with the test. */
export async function stage(finished: Finished, clock?: Clock): Promise<Stage> {
  const api = await FakeApiServer.start()
  const sockets = watchSockets()
  const ends: (() => Promise<void>)[] = [() => api.close()]
  finished(async () => {
    for (const end of ends.toReversed()) await end()
    sockets.close()
  })
  const lease = () => api.object('billing')
  return {
    api,
    openSockets: () => sockets.to([Number(new URL(api.url).port)]),
    holder: () => lease()?.spec?.['holderIdentity'],
    version: () => lease()?.metadata?.resourceVersion,
    requests: () => api.asked.filter((each) => !/watch|version/.test(each)),
    process: (options = {}) => {
      const started = processOn(api, options, mortalClock(clock))
      ends.push(() => started.close())
      return started
    },
  }
}

function processOn(api: FakeApiServer, options: DurationOptions, clock: MortalClock): Process {
  const failures: BackgroundFailure[] = []
  const durations = resolveDurations(options)
  const timing = { leaseMs: durations.leaseMs, maxClockDrift: 0.001, tickMs: 1 }
  const access = (): Promise<ClusterAccess> => Promise.resolve(api.access)
  const names = {
    start: new ServerStart(clock),
    sightings: new Sightings<string | null>(),
    namespace: undefined,
    lease: undefined,
    lock: 'lease',
    scope: 'test',
    announce: undefined,
  } as const
  const backend = defineStore(
    (env) => new KubernetesDriver({ access, ...names, timing, durations, tokenBase: 0n }, env),
    { clock, timing, onBackgroundFailure: (failure) => void failures.push(failure) },
  )
  return {
    clock,
    failures,
    memo: backend.memo!,
    election: (id, name = 'billing') => createElection({ name, backend, candidate: { id } }),
    close: () => backend.close(),
  }
}

/** The record of a foreign candidate. */
export const held = (by: string, seconds = 15) => ({
  spec: {
    holderIdentity: by,
    leaseDurationSeconds: seconds,
    acquireTime: '2026-11-23T08:00:00.000000Z',
    renewTime: new Date().toISOString().replace('Z', '000Z'),
    leaseTransitions: 3,
  },
})

/** Renewed every 1.3 s, with attempts of 1.3 s. */
export const quick: DurationOptions = { leaseMs: 4000, renewDeadlineMs: 3900, retryMs: 300 }
export const patient = { timeout: 20_000 }
