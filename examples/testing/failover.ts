import assert from 'node:assert/strict'
import { createMandate, type Backend } from 'mandate'
import { testCluster, type TestCluster } from 'mandate/testing'

// The application.
interface Ledger {
  write(token: bigint): void
}

function startShop(backend: Backend, ledger: Ledger, pause: (ms: number) => Promise<void>) {
  const shop = createMandate({ name: 'shop', backend, logger: false })
  shop.loop('billing', async (leadership) => {
    while (leadership.isValid()) {
      ledger.write(leadership.token)
      await pause(100)
    }
  })
  return shop
}

// Its tests.
function twoReplicas(cluster: TestCluster) {
  const { history } = cluster
  const ledger: Ledger = { write: (token) => history.effect({ resource: 'ledger', token }) }
  const [a, b] = [cluster.process('a'), cluster.process('b')]
  const shops = [a, b].map(({ backend, clock }) =>
    startShop(backend, ledger, (ms) => new Promise((resolve) => clock.setTimer(ms, resolve))),
  )
  const leads = (id: string) => history.leading('billing').some((one) => one.candidateId === id)
  const close = () => cluster.run(Promise.all(shops.map((shop) => shop.close())))
  return { a, b, leads, close }
}

export async function aDisconnectedLeaderStopsBeforeTheNextOneStarts() {
  const cluster = testCluster()
  const { a, leads, close } = twoReplicas(cluster)
  await cluster.until(() => leads('a'))
  a.disconnect() // It still leads, until its deadline.
  await cluster.until(() => leads('b'))
  assert(!leads('a'))
  a.reconnect()
  await close()
  cluster.history.assertSafe()
}

export async function everyKindOfLossIsSafe() {
  const cluster = testCluster()
  const { a, b, leads, close } = twoReplicas(cluster)
  for (const reason of ['expired', 'suspended', 'revoked', 'session-lost'] as const) {
    await cluster.until(() => leads('a') || leads('b'))
    await (leads('a') ? a : b).forceLoss('billing', reason)
  }
  await close()
  cluster.history.assertSafe()
}

export async function flappingIsSafe() {
  const cluster = testCluster({ seed: 7 })
  const { a, close } = twoReplicas(cluster)
  await cluster.flap('billing', { times: 20, everyMs: 250 })
  await a.stall(5000)
  await close()
  cluster.history.assertSafe()
}
