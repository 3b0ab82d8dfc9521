/**
 * The conformance suite on real sockets, files and time. Three peers run in this process, and every candidate is a
 * client with connections of its own. The whole suite runs on virtual time (`src/backends/raft.long.test.ts`). This file has
 * the themes in which connections break, stall or come back. Cases run side by side, because they mostly wait.
 */
import { existsSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import { raft } from '../../src/backends/raft.ts'
import { resolveTiming } from '../../src/lease/timing.ts'
import { raftCapabilities } from '../../src/embedded/drivers/raft/driver.ts'
import {
  backendConformance,
  type ConformanceSetup,
  type ConformanceWorld,
} from '../../src/testing/conformance.ts'
import { inRealTime } from '../conformance/real-time.ts'
import { FaultyLine } from './faulty-line.ts'
import { mortalClock, type MortalClock } from './mortal-clock.ts'
import { unlessStalled } from './stalls.ts'
import { Loopback, peerTable, raftLeader } from './loopback.ts'

const themes = ['loss', 'cancel', 'lost replies', 'tokens', 'identity']

const leaseMs = 500
/**
 * In token mode a silence of 2.5 heartbeats counts as a death. With the preset `fast`, a busy machine is often silent
 * for that long.
 */
const timing = { heartbeatMs: 100, electionTimeoutMs: [250, 500], leaseMs } as const

/** Named here, because the candidates use other addresses for the peers: those of their proxies. */
const cluster = 'conformance'

/** In memory if possible, because one thread runs the peers of all cases and also syncs new logs. */
const parent = existsSync('/dev/shm') ? '/dev/shm' : undefined

vi.setConfig({ maxConcurrency: 6, testTimeout: 60_000 })

const setup: ConformanceSetup = {
  name: 'raft over TCP, candidates as clients',
  capabilities: raftCapabilities(resolveTiming('fast')),
  absent: {
    evidence: 'a client listens nowhere',
    openHandles: 'all processes of a world are one process here',
  },
  skip: [
    {
      case: 'a cut much shorter than the lease costs nobody the leadership (token)',
      reason: 'in token mode a silence of 2.5 heartbeats is evidence of death',
    },
  ],
  leaseMs,
  patienceMs: 8000,
  expiryMs: 4 * leaseMs,
  create: startWorld,
}

const cases = backendConformance(setup)

describe(setup.name, () => {
  for (const { theme, name, skipped, run } of cases) {
    // These must keep a short lease for seconds, and the peers of other cases would share their thread.
    const concurrent = !name.includes('costs nobody the leadership')
    if (themes.includes(theme) && skipped === undefined)
      it(`${theme}: ${name}`, { concurrent }, unlessStalled(run, timing.heartbeatMs))
  }
})

it('leaves out only the declared cases', () => {
  const skipped = cases.filter((each) => themes.includes(each.theme) && each.skipped !== undefined)
  expect(new Set(skipped.map((each) => each.skipped))).toEqual(
    new Set([
      'no evidence here: a client listens nowhere',
      'in token mode a silence of 2.5 heartbeats is evidence of death',
    ]),
  )
  const left = new Set(cases.map(({ theme }) => theme).filter((theme) => !themes.includes(theme)))
  expect([...left]).toEqual([
    'campaign',
    'contention',
    'handover',
    'resign',
    'exclusivity',
    'observe',
    'many elections',
    'transfer',
    'proclaim',
    'operator',
    'shutdown',
    'limits',
    'leadership',
    'lead and close',
    'try once',
    'observe and current',
    'jobs',
  ])
})

interface Candidate {
  readonly line: FaultyLine
  readonly clock: MortalClock
}

async function startWorld(): Promise<ConformanceWorld> {
  const stage = new Loopback(parent)
  try {
    return await worldOn(stage)
  } catch (error) {
    await stage.close()
    throw error
  }
}

async function worldOn(stage: Loopback): Promise<ConformanceWorld> {
  const peers = await peerTable('p1', 'p2', 'p3')
  const startPeers = () =>
    Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id, { cluster, timing })))
  let arbiter = await startPeers()
  await raftLeader(arbiter[0] ?? raft({ peers }))
  const candidates = new Map<Backend, Candidate>()
  const of = (backend: Backend): Candidate => {
    const candidate = candidates.get(backend)
    if (candidate === undefined) throw new Error('not a candidate of this world')
    return candidate
  }
  return {
    candidate: async (id) => {
      const line = await FaultyLine.to(peers)
      const clock = mortalClock()
      const backend = raft({
        peers: line.peers,
        cluster,
        timing,
        clock,
        onBackgroundFailure: () => undefined,
      })
      candidates.set(backend, { line, clock })
      return Object.assign(backend, { defaultCandidateId: id })
    },
    ...inRealTime,
    crash: async (backend) => {
      const { line, clock } = of(backend)
      clock.stop()
      await line.destroy()
    },
    restartArbiter: async () => {
      await Promise.all(arbiter.map((peer) => peer.close()))
      arbiter = await startPeers()
    },
    disconnect: (backend) => of(backend).line.cut(),
    reconnect: (backend) => of(backend).line.heal(),
    loseNextReply: (backend) => of(backend).line.loseNextReply(),
    delayReplies: (backend, ms) => of(backend).line.delayReplies(ms),
    close: async () => {
      for (const { line, clock } of candidates.values()) {
        clock.stop()
        await line.destroy()
      }
      await stage.close()
    },
  }
}
