/** A spread on a real Raft cluster, as operators and a guarded resource see it. */
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { fenceHeaders, fenceOf, fileFenceStore, httpGuard } from '../../src/fencing/index.ts'
import { raft } from '../../src/backends/raft.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import type { KeyLeadership, Spread } from '../../src/spread/index.ts'
import { tenants } from '../support/spread-world.ts'
import { Cluster, peerIds } from './cluster.ts'
import { Stage, until } from './processes.ts'
import type { Mandate } from './processes.ts'

const stage = new Stage()
const keys = tenants(20)
let cluster: Cluster
let servers: Record<'peer' | 'observer', Mandate>
let spreads: Spread[] = []
let peers: Record<string, string>

beforeAll(async () => {
  cluster = await Cluster.plan(stage)
  const [peer] = peerIds.map((id) => cluster.peer(id, '--http', '127.0.0.1:0', '--json'))
  const addresses = cluster.url.replace('raft://', '').split(',')
  peers = Object.fromEntries(addresses.map((address) => address.split('@') as [string, string]))
  spreads = ['web-1', 'web-2'].map((id) => {
    const backend = raft({ peers, onBackgroundFailure: () => undefined })
    const spread = createSpread({ name: 'tenants', backend, candidate: { id }, settleMs: 0 })
    spread.setKeys(keys)
    void spread.lead((_, { lost }) => lost)
    return spread
  })
  await until(() => spreads.every(({ state }) => state.ledKeys === 10), 'even shares')
  const observe = ['serve', 'tenants', '--observe', '--http', '127.0.0.1:0', '--json']
  servers = { peer: peer!, observer: stage.start(observe, { MANDATE_BACKEND: cluster.url }) }
})

afterAll(async () => {
  await Promise.all(spreads.map((spread) => spread.close()))
  await stage.close()
})

test.each(['status', 'status tenants'])('%s shows one spread instead of its elections', async (command) => {
  const { answer } = await cluster.askJson(...command.split(' '))
  const replicas = [
    { id: 'web-1', keys: 10 },
    { id: 'web-2', keys: 10 },
  ]
  expect(answer).toMatchObject({ elections: [], spreads: [{ name: 'tenants', unledKeys: 0, replicas }] })
  expect((await cluster.ask(...command.split(' '))).stdout).toMatch(/^tenants +web-2 +10 +50%/m)
})

test('leader names the replicas of a spread, or the one that has a key', async () => {
  expect(await cluster.ask('leader', 'tenants')).toMatchObject({ code: 0, stdout: 'web-1\nweb-2\n' })
  const key = keys.find((each) => spreads[1]!.leadershipOf(each) !== undefined)!
  expect(await cluster.ask('leader', 'tenants', '--key', key)).toMatchObject({ code: 0, stdout: 'web-2\n' })
  expect(await cluster.ask('leader', 'others', '--key', key)).toMatchObject({ code: 1, stdout: '' })
})

test.each(['peer', 'observer'] as const)('/ui and /metrics of the %s show the shares', async (server) => {
  await until(() => servers[server].stdout.includes('\n'), 'its address')
  const { url } = JSON.parse(servers[server].stdout) as { readonly url: string }
  const page = async (path: string): Promise<string> => (await fetch(url + path)).text()
  await expect
    .poll(() => page('/metrics'))
    .toContain('mandate_spread_replica_keys{spread="tenants",replica="web-1"} 10')
  await expect.poll(() => page('/ui')).toContain('50%')
  expect(await page('/ui')).not.toContain('.spread.')
})

test('status without a name and the page of a peer find a failed job that holds no election', async () => {
  const jobs = createJobs({ name: 'nightly', backend: raft({ peers, onBackgroundFailure: () => undefined }) })
  await expect(jobs.run('report', 0, () => Promise.reject(new Error('no paper')))).rejects.toThrow('no paper')
  await jobs.close()
  const { code, stdout } = await cluster.ask('status', '--check')
  expect([code, stdout]).toEqual([1, expect.stringMatching(/^nightly +report .* failed .*no paper$/m)])
  const { url } = JSON.parse(servers.peer.stdout) as { readonly url: string }
  await expect
    .poll(async () => (await fetch(`${url}/ui`)).text())
    .toContain('<title>1 problem: report failed<')
})

test('a guard refuses the former leader of a key', async () => {
  const guard = httpGuard({ store: fileFenceStore(join(stage.folder, 'tokens.json')) })
  const write = (leadership: KeyLeadership) =>
    guard.check(new Request('http://127.0.0.1/', { headers: fenceHeaders(fenceOf(leadership)) }))
  const [first, second] = spreads as [Spread, Spread]
  const former = keys.map((key) => first.leadershipOf(key)).find(Boolean)!
  expect(await write(former)).toBeUndefined()
  await first.close()
  await expect.poll(() => second.state.ledKeys).toBe(20)
  expect(await write(second.leadershipOf(former.key)!)).toBeUndefined()
  expect((await write(former))?.ok).toBe(false)
})

test('a cluster stores the dismissal of a spread that has stopped', async () => {
  await Promise.all(spreads.map((spread) => spread.close()))
  const { url } = JSON.parse(servers.observer.stdout) as { readonly url: string }
  const metrics = () => expect.poll(async () => (await fetch(`${url}/metrics`)).text(), { timeout: 60_000 })
  await metrics().toContain('mandate_spread_health{spread="tenants",state="overdue"} 1')
  expect(await cluster.ask('spread', 'dismiss', 'tenants')).toMatchObject({ code: 0 })
  await metrics().toContain('mandate_spread_health{spread="tenants",state="paused"} 1')
})
