/**
 * The conformance suite with a real Consul. Its shortest session lives 10 s and ends after 20 s. So every session here
 * has a linked check of 3 s (`checkMs`). `faults.long.test.ts` tests the end of a session without one. The cases share
 * a server, each with a prefix of its own, except those that restart it.
 */
import { afterAll, beforeAll, describe, it } from 'vitest'
import { consul } from '../../../src/backends/consul.ts'
import { consulCapabilities } from '../../../src/backends/consul/driver.ts'
import { consulSettings } from '../../../src/backends/consul/options.ts'
import { backendConformance } from '../../../src/testing/conformance.ts'
import { Pulse } from '../../integration/pulse.ts'
import { unlessStalled } from '../../integration/stalls.ts'
import { playOnServers, serverWorld, type ServerSuite } from '../conformance-world.ts'
import { ConsulServers } from '../consul.ts'

const leaseMs = 3000
/** There are four heartbeats per lease, and one may be late. */
const toleratedStallMs = leaseMs / 4
const evidence = 'Consul frees an election by release or expiry alone'
const sharing = 'the cases share a server'
let shared: ConsulServers
let pulse: Pulse
let worlds = 0

beforeAll(async () => {
  shared = await ConsulServers.start()
  const url = `http://${shared.first.address}/v1/kv/pulse`
  pulse = new Pulse(() => fetch(url, { method: 'PUT' }).then((answer) => answer.text()))
})
afterAll(async () => {
  pulse.close()
  await shared.close()
})

const suite: ServerSuite = {
  name: 'consul with a linked check',
  capabilities: consulCapabilities(consulSettings({ checkMs: leaseMs })),
  leaseMs,
  // A second process with an id is refused when the first has outlived the longest silence of a dead machine: twice 10
  // s, and 2 s.
  patienceMs: 30_000,
  expiryMs: 10 * leaseMs,
  concurrency: 12,
  toleratedStallMs,
  server: { slowestMs: (since) => pulse.slowestMs(since) },
  absent: { evidence, restartArbiter: sharing },
  create: () => Promise.resolve(worldOn(shared, () => Promise.resolve())),
}

playOnServers({ ...suite, watchesMemos: true }, [
  'a health check may end a grant before its expiry',
  `no evidence here: ${evidence}`,
  `no restartArbiter here: ${sharing}`,
])

const left = backendConformance(suite).filter(
  ({ skipped }) => skipped === `no restartArbiter here: ${sharing}`,
)
const restarting = backendConformance({
  ...suite,
  absent: { evidence },
  create: async () => {
    const servers = await ConsulServers.start()
    return worldOn(servers, () => servers.close())
  },
})

describe.concurrent('consul that restarts conforms', () => {
  for (const { theme, name, run } of restarting) {
    if (left.some((each) => each.name === name)) it(`${theme}: ${name}`, unlessStalled(run, toleratedStallMs))
  }
})

function worldOn(servers: ConsulServers, end: () => Promise<void>) {
  const prefix = `world-${++worlds}`
  return serverWorld({
    servers: [servers.first.address],
    backend: ([address], { id, clock }) => {
      const backend = consul({
        address,
        prefix,
        checkMs: leaseMs,
        clock,
        onBackgroundFailure: () => undefined,
      })
      return Object.assign(backend, { defaultCandidateId: id })
    },
    // Heartbeats don't count. They are so frequent that no other reply would ever be lost.
    isRequest: (piece) =>
      /^PUT \/v1\/(txn|session\/create|session\/renew)/.test(piece.toString('latin1', 0, 40)),
    restartServers: () => servers.first.restart(),
    close: end,
  })
}
