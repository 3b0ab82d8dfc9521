// `handover.mjs STORE CLIENT ADDRESS`: a standby on the application's own client takes over from a leader that leaves.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { createElection } from 'mandate'

const [store, client, url] = process.argv.slice(2)
const { [store]: createBackend } = await import(`mandate/${store}`)
const library = await import(client)

const optionsOf = {
  pg: () => ({ database: new library.Pool({ connectionString: url }) }),
  postgres: () => ({ database: library.default(url) }),
  mysql2: () => ({ database: library.createPool(url) }),
  mongodb: () => ({ database: new library.MongoClient(url) }),
  mongoose: async () => ({ database: (await library.connect(url)).connection.db }),
  ioredis: () => ({ database: new library.Redis(url) }),
  redis: async () => ({ database: await library.createClient({ url }).connect() }),
  '@kubernetes/client-node': () => {
    const kubeconfig = new library.KubeConfig()
    kubeconfig.loadFromFile(url)
    return { kubeconfig }
  },
}

/** The lease outlasts this program's time limit, so the standby has to notice the release. */
async function candidate(id) {
  const backend = createBackend({ ...(await optionsOf[client]()), leaseMs: 600_000 })
  return createElection({ name: 'billing', backend, candidate: { id } })
}

const [leader, standby] = [await candidate('a'), await candidate('b')]
const first = await leader.campaign()
const next = standby.campaign()
while (standby.state.reason !== 'standby') await sleep(20)
await leader.close()
assert.ok((await next).token > first.token)
await standby.close()
process.exit()
