/**
 * The conformance suite with a real database. The cases share a server, each with data of its own, except those that
 * restart it.
 */
import { afterAll, beforeAll, describe, it } from 'vitest'
import type { Backend, BackendCapabilities } from '../../src/contract/backend.ts'
import type { DatabaseOptions } from '../../src/backends/database/define-database.ts'
import { backendConformance } from '../../src/testing/conformance.ts'
import { createElection } from '../../src/election/election.ts'
import { Pulse } from '../integration/pulse.ts'
import { unlessStalled } from '../integration/stalls.ts'
import { playCallsInARow, type Connect } from './calls-in-a-row.ts'
import { playOnServers, serverWorld, type ServerSuite } from './conformance-world.ts'
import { playJobsTogether } from './jobs-together.ts'
import { playOddRows, type RowEdits } from './odd-rows.ts'
import type { Matcher } from './proxy.ts'

interface DatabaseServer {
  /** `host:port` */
  readonly address: string
  /** Kills the server. */
  restart(): Promise<void>
  close(): Promise<void>
}

export interface DatabaseSuite<Server extends DatabaseServer> {
  readonly name: string
  readonly capabilities: BackendCapabilities
  start(): Promise<Server>
  backend(address: string, options: DatabaseOptions & { readonly prefix: string }): Backend
  readonly isRequest: Matcher
  /** Called before a case uses this prefix on the shared server. */
  readonly prepare?: (server: Server, prefix: string) => Promise<unknown>
  /** Ends the connections of this candidate at the server. Absent if that frees no election. */
  readonly evidence?: (server: Server, prefix: string, id: string) => Promise<void>
  /** Absent if the database has no sessions. */
  readonly edits?: (server: Server, prefix: string) => RowEdits
  readonly ownsSockets?: boolean
  readonly skip?: NonNullable<ServerSuite['skip']>
  /** @default 2000 */
  readonly leaseMs?: number
}

const byLease = 'the database frees an election by release or expiry alone'
const sharing = 'the cases share a server'

export function playOnDatabase<Server extends DatabaseServer>(suiteOf: DatabaseSuite<Server>): void {
  const {
    name,
    capabilities,
    start,
    backend,
    isRequest,
    evidence,
    edits,
    ownsSockets,
    skip = [],
    leaseMs = 2000,
  } = suiteOf
  // Without an answer, there is no time for more between two renewals.
  const toleratedStallMs = leaseMs / 8
  const absent = evidence === undefined ? { evidence: byLease } : {}
  let shared: Server
  let idle: Backend
  let pulse: Pulse
  let worlds = 0
  beforeAll(async () => {
    shared = await start()
    await suiteOf.prepare?.(shared, 'idle')
    idle = backend(shared.address, { prefix: 'idle', leaseMs: 10_000 })
    const leadership = await createElection({ name: 'pulse', backend: idle }).campaign()
    let beats = 0
    // A write, because it waits for the disk as renewals do.
    pulse = new Pulse(() => leadership.proclaim({ beat: `${++beats}` }))
  })
  afterAll(async () => {
    pulse.close()
    await idle.close()
    await shared.close()
  })
  const server = { slowestMs: (since: number): number => pulse.slowestMs(since) }

  const worldOn = (server: Server, end: () => Promise<void>) => {
    const prefix = `world_${++worlds}`
    return serverWorld({
      servers: [server.address],
      backend: ([address = ''], { id, clock }) => {
        const options = { prefix, leaseMs, clock, onBackgroundFailure: () => undefined }
        return Object.assign(backend(address, options), { defaultCandidateId: id })
      },
      isRequest,
      ownsSockets,
      restartServers: () => server.restart(),
      ...(evidence === undefined ? {} : { evidence: (id) => evidence(server, prefix, id) }),
      close: end,
    })
  }
  const suite: ServerSuite = {
    name,
    capabilities,
    leaseMs,
    skip,
    patienceMs: 20_000,
    silenceMs: 4 * leaseMs,
    concurrency: 8,
    toleratedStallMs,
    server,
    absent: { ...absent, restartArbiter: sharing },
    create: async () => {
      const world = worldOn(shared, () => Promise.resolve())
      await suiteOf.prepare?.(shared, `world_${worlds}`)
      return world
    },
  }
  const leftOut = Object.entries(suite.absent ?? {}).map(([hook, reason]) => `no ${hook} here: ${reason}`)
  playOnServers(suite, [...leftOut, ...new Set(skip.map(({ reason }) => reason))])

  const storeOf = async (prefix: string): Promise<Connect> => {
    await suiteOf.prepare?.(shared, prefix)
    return (options) => backend(shared.address, { prefix, ...options })
  }
  describe(`${name} makes nobody wait needlessly`, () => {
    playCallsInARow(storeOf)
    playJobsTogether(storeOf)
  })

  if (edits !== undefined)
    playOddRows(async (prefix) => {
      await suiteOf.prepare?.(shared, prefix)
      return {
        ...edits(shared, prefix),
        backend: (options) => backend(shared.address, { prefix, ...options }),
      }
    })

  const left = backendConformance(suite).filter(
    ({ skipped }) => skipped === `no restartArbiter here: ${sharing}`,
  )
  const restarting = backendConformance({
    ...suite,
    absent,
    create: async () => {
      const server = await start()
      return worldOn(server, () => server.close())
    },
  })
  describe(`${name} that restarts conforms`, () => {
    for (const { theme, name: claim, run } of restarting) {
      if (left.some((each) => each.name === claim))
        it(`${theme}: ${claim}`, unlessStalled(run, toleratedStallMs, server))
    }
  })
}
