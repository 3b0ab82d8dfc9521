/** Before a hosted Redis moves, it sends MOVING to the connections that have asked for it, and later closes them all. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { createClient, createCluster, createSentinel } from 'redis'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { createElection } from '../../../src/election/election.ts'
import { RedisServer } from '../redis.ts'

const host = '127.0.0.1'
const nodeOf = ({ address }: RedisServer) => ({ host, port: Number(address.split(':')[1]) })
type Address = ReturnType<typeof nodeOf>

const REQUEST = /\*5\r\n\$6\r\nclient\r\n\$19\r\nmaint_notifications\r\n(?:\$\d+\r\n.*\r\n){3}/i
/** Redis itself rejects the request, so the provider sends this command in its place, which also answers OK. */
const HARMLESS = '*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n'

let server: RedisServer
let node: RedisServer
let sentinel: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
  node = await RedisServer.start(['--cluster-enabled', 'yes', '--cluster-announce-ip', host])
  sentinel = await RedisServer.start(['--sentinel'])
  await sentinel.operator.call('SENTINEL', 'MONITOR', 'shop', ...server.address.split(':'), 1)
  await node.operator.call('CLUSTER', 'ADDSLOTS', ...Array.from({ length: 16_384 }, (_, slot) => slot))
  await node.process.until('a cluster', async () =>
    (await node.operator.cluster('INFO')).includes('state:ok'),
  )
})
afterAll(() => Promise.all([server, node, sentinel].map((each) => each.close())))

/** A proxy in front of the server. `informed` are the connections that it would send MOVING to. */
async function providerOf(store: RedisServer) {
  const [all, informed] = [new Set<Socket>(), new Set<Socket>()]
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ ...nodeOf(store), noDelay: true })
    all.add(client)
    client.on('data', (data) => {
      const sent = data.toString('latin1')
      if (REQUEST.test(sent)) informed.add(client)
      upstream.write(
        sent.replace(REQUEST, () => HARMLESS),
        'latin1',
      )
    })
    client.on('error', () => undefined).on('close', () => upstream.destroy())
    upstream.on('error', () => client.destroy()).pipe(client)
  })
  await once(proxy.listen(0, host), 'listening')
  onTestFinished(() => void proxy.close())
  const address = { host, port: (proxy.address() as AddressInfo).port }
  return { address, informed, closeAll: () => all.forEach((client) => client.destroy()) }
}

const settings = { name: 'shop-app' }
const clients = {
  createClient: (socket: Address) => createClient({ socket, ...settings }),
  createCluster: (socket: Address) =>
    createCluster({ rootNodes: [{ socket }], nodeAddressMap: () => socket, defaults: settings }),
  createSentinel: (socket: Address) =>
    createSentinel({
      name: 'shop',
      sentinelRootNodes: [nodeOf(sentinel)],
      nodeAddressMap: { [server.address]: socket },
      nodeClientOptions: settings,
    }),
}

it.each(Object.entries(clients))(
  '%s of redis still hears of releases after maintenance',
  async (name, create) => {
    const store = name === 'createCluster' ? node : server
    const provider = await providerOf(store)
    const database = create(provider.address)
    await store.age(name)
    // Without a notification, the standby would wait for longer than the test lasts.
    const options = { prefix: name, leaseMs: 3_600_000, onBackgroundFailure: () => undefined }
    const electionOn = (backend: ReturnType<typeof redis>) => {
      onTestFinished(() => backend.close())
      return createElection({ name: 'billing', backend, logger: false })
    }
    const leader = electionOn(redis({ ...options, database: store.url }))
    const standby = electionOn(redis({ ...options, database }))
    await leader.campaign()
    const won = standby.lead(() => 'won')
    const subscribers = async () => String(await store.operator.client('LIST', 'TYPE', 'PUBSUB'))
    const subscriber = async () => /^id=(\d+) .* name=shop-app .* sub=1 /m.exec(await subscribers())?.[1]
    await expect.poll(() => standby.state).toMatchObject({ type: 'waiting', reason: 'standby' })
    const former = await subscriber()
    expect(former).toBeDefined()

    expect(provider.informed.size).toBe(0)
    provider.closeAll()
    await expect.poll(async () => ((await subscriber()) ?? former) !== former).toBe(true)
    await leader.close()
    expect(await won).toBe('won')
    await standby.close()

    // The application's own client still asks for maintenance notifications.
    await database.connect()
    onTestFinished(() => database.destroy())
    expect(provider.informed.size).toBeGreaterThan(0)
  },
)
