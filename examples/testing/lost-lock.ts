import assert from 'node:assert/strict'
import { createMandate, type Mandate } from 'mandate'
import { testCluster } from 'mandate/testing'

// The application.
interface Accounts {
  fetchToken(): Promise<string>
  store(token: string, fence: bigint): void
}

function refreshToken(shop: Pick<Mandate, 'lock'>, accounts: Accounts) {
  return shop.lock('refresh', async (lock) => {
    const token = await accounts.fetchToken()
    lock.assertValid()
    accounts.store(token, lock.token)
  })
}

// Its test.
export async function aHolderThatHasLostItsLockStoresNothing() {
  const cluster = testCluster()
  const { history } = cluster
  const process = cluster.process('a')
  const shop = createMandate({ name: 'shop', backend: process.backend, logger: false })
  const answer = Promise.withResolvers<string>()
  const refreshing = refreshToken(shop, {
    fetchToken: () => answer.promise,
    store: (_token, fence) => history.effect({ resource: 'accounts', token: fence }),
  })

  await cluster.until(() => history.leading('refresh').length > 0)
  await process.forceLoss('refresh', 'expired')
  answer.resolve('a late answer')

  await cluster.run(Promise.allSettled([refreshing, shop.close()]))
  history.assertSafe()
  await assert.rejects(refreshing, { code: 'LEADERSHIP_LOST' })
}
