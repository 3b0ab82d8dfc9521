/** The test cluster with each kind of work that `createMandate()` has. */
import { describe, expect, it } from 'vitest'
import type { Mandate } from '../app/api.ts'
import { createMandate } from '../app/create-mandate.ts'
import { testCluster } from './test-cluster.ts'

interface Held {
  readonly token: bigint
  readonly signal: AbortSignal
}

type Work = (held: Held) => Promise<void>

/** Each runs `work` under the name `billing`, and does so again after a loss. */
const KINDS: Record<string, (shop: Mandate<unknown>, work: Work) => unknown> = {
  loop: (shop, work) => shop.loop('billing', work),
  key: (shop, work) => shop.spread('tenants', ['billing'], (_key, leadership) => work(leadership)),
  job: (shop, work) => shop.every('billing', '2s', work, { leaseMs: 1500 }),
  async lock(shop, work) {
    while (shop.state.type !== 'closed') await shop.lock('billing', work).catch(() => undefined)
  },
}

const untilAborted = ({ signal }: Held): Promise<void> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve()))

async function twoReplicas(kind: string) {
  const cluster = testCluster()
  const runs: (Held & { readonly id: string })[] = []
  const replicas = ['a', 'b'].map((id) => {
    const process = cluster.process(id)
    const { backend } = process
    const shop = createMandate({ name: 'shop', backend, logger: false, drainMs: 0 })
    void KINDS[kind]!(shop, (held) => {
      runs.push({ id, token: held.token, signal: held.signal })
      return untilAborted(held)
    })
    return { process, shop }
  })
  const working = async () => {
    await cluster.until(() => runs.at(-1)?.signal.aborted === false)
    const run = runs.at(-1)!
    return { run, ...replicas.find(({ process }) => process.id === run.id)! }
  }
  await cluster.advance('10s')
  const close = () => cluster.run(Promise.all(replicas.map(({ shop }) => shop.close())))
  return { cluster, runs, working, close }
}

describe.each(Object.keys(KINDS))('a %s in a test cluster', (kind) => {
  it('fails assertSafe() with a write after its lease, even if no successor has written', async () => {
    const { cluster, working } = await twoReplicas(kind)
    const { run, process } = await working()
    cluster.history.effect({ resource: 'ledger', token: run.token })
    cluster.history.assertSafe()
    process.disconnect()
    await cluster.until(() => run.signal.aborted)
    cluster.history.effect({ resource: 'ledger', token: run.token })
    expect(() => cluster.history.assertSafe()).toThrow(/wrote 'ledger' with \d+ after its lease had ended/)
  })

  it('can be lost by its name for each reason', async () => {
    const { cluster, working, close } = await twoReplicas(kind)
    for (const reason of ['revoked', 'expired', 'suspended', 'session-lost'] as const) {
      const { run, process } = await working()
      expect(cluster.history.leading('billing').map(({ token }) => token)).toEqual([run.token])
      await process.forceLoss('billing', reason)
      expect(run.signal.aborted).toBe(true)
    }
    await close()
    cluster.history.assertSafe()
  })

  it('flaps', async () => {
    const { cluster, runs, close } = await twoReplicas(kind)
    const before = runs.filter(({ signal }) => signal.aborted).length
    await cluster.flap('billing', { times: 3, everyMs: 250 })
    expect(runs.filter(({ signal }) => signal.aborted)).toHaveLength(before + 3)
    await close()
    cluster.history.assertSafe()
  })

  it('is no longer listed after its process has crashed', async () => {
    const { cluster, working } = await twoReplicas(kind)
    const { process } = await working()
    process.crash()
    expect(cluster.history.leading('billing')).toEqual([])
    await cluster.until(() => cluster.history.leading('billing').length > 0)
    cluster.history.assertSafe()
  })
})

it('refuses a name that fits a loop and a lock, and takes the name of either election', async () => {
  const cluster = testCluster()
  const process = cluster.process('a')
  const shop = createMandate({ name: 'shop', backend: process.backend, logger: false })
  const loop = shop.loop('billing', untilAborted)
  const lock = await cluster.run(shop.acquireLock('billing'))
  await cluster.until(() => loop.isLeader)
  await expect(process.forceLoss('billing', 'revoked')).rejects.toThrow("'shop.loop.billing'")
  await process.forceLoss(lock.electionName, 'revoked')
  expect([lock.isValid(), loop.isLeader]).toEqual([false, true])
  expect(String(cluster.history)).toContain('loses lock "billing": revoked')
})

it('advances by a text or a Duration, and refuses what has no fixed length', async () => {
  const cluster = testCluster()
  await cluster.advance('1h30m')
  await cluster.advance({ total: () => 1000 })
  expect(cluster.clock.trueMs()).toBe(5_401_000)
  for (const wrong of ['soon', -1, Infinity])
    await expect(cluster.advance(wrong)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
})
