import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { ModelTransaction } from '../../../test/support/database/model-transaction.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { createMandate } from '../../app/index.ts'
import type { Lock } from '../../locks/api.ts'

/** Two replicas on a server with marks, whose sessions stay open. */
async function replicas() {
  const stage = scene({ timeFrom: 'primary' })
  const open = async (id: string) => {
    const process = stage.start(id)
    const shop = createMandate({ name: 'shop', backend: process.backend, candidate: { id }, logger: false })
    await stage.within(5 * LEASE_MS, shop.acquireLock(id))
    return { process, shop }
  }
  const [a, b] = [await open('a'), await open('b')]
  const check = (lock: Lock) => ModelTransaction.checked(stage.server, lock)
  /** Resolves with a transaction that has outlived the call of the lock `x` in `a`. */
  const leak = () => stage.within(LEASE_MS, a.shop.lock('x', check))
  return { ...stage, a, b, check, leak }
}

const nothing = (): void => undefined

it('costs no request while no transaction is open', async () => {
  const { within, a, b, check } = await replicas()
  await within(
    LEASE_MS,
    a.shop.lock('x', (lock) => check(lock).commit()),
  )
  await within(LEASE_MS, b.shop.lock('x', nothing))
  expect([...a.process.requests, ...b.process.requests]).not.toContain('marks')
})

it('keeps a lock busy in every process until the commit, and no other lock', async () => {
  const { within, a, b, leak } = await replicas()
  const transaction = await leak()
  for (const { shop } of [a, b]) {
    expect(await within(200, shop.tryLock('x', nothing))).toMatchObject({ ran: false })
    await expect(within(200, shop.lock('x', nothing, { waitMs: 100 }))).rejects.toThrow('an open transaction')
  }
  const next = b.shop.lock('x', nothing)
  await within(20, b.shop.lock('y', nothing))
  expect(transaction.commit()).toBe(true)
  await within(300, next)
  expect([...a.process.reports, ...b.process.reports]).toEqual([])
})

it('makes the next holder in the same process wait, although the token could be raised', async () => {
  const { clock, within, a, check } = await replicas()
  let hasBegun = false
  const first = a.shop.lock('x', check)
  const second = a.shop.lock('x', () => (hasBegun = true))
  const transaction = await within(LEASE_MS, first)
  await clock.advanceAsync(LEASE_MS / 2)
  expect([hasBegun, transaction.commit()]).toEqual([false, true])
  await within(LEASE_MS, second)
})

it('deletes a mark that its transaction has not taken yet, without calling the lock busy', async () => {
  const { server, within, a, b } = await replicas()
  const late = await within(
    LEASE_MS,
    a.shop.lock('x', (lock) => new ModelTransaction(server, lock)),
  )
  expect(await within(50, b.shop.tryLock('x', nothing))).toMatchObject({ ran: true })
  expect(late.takeMark()).toBe(false)
})

it('aborts a leaked transaction a lease after the release, even if each caller gives up sooner', async () => {
  const { clock, within, b, leak } = await replicas()
  const transaction = await leak()
  const startMs = clock.trueMs()
  const untilItRuns = async (): Promise<void> => {
    while (!(await b.shop.tryLock('x', nothing)).ran);
  }
  await within(1.5 * LEASE_MS, untilItRuns())
  expect(clock.trueMs() - startMs).toBeGreaterThan(LEASE_MS)
  expect(transaction.commit()).toBe(false)
  expect(b.process.reports).toMatchObject([{ during: 'transaction of lock "x"' }])
})

it('aborts the transaction of an expired leader at once', async () => {
  const { server, within, lead, a, b } = await replicas()
  const frozen = ModelTransaction.checked(server, await lead(a.process))
  a.process.cut()
  await within(1.3 * LEASE_MS, b.process.election('job').campaign())
  expect(frozen.commit()).toBe(false)
})

it('waits and says why, once, if it may not abort the transaction', async () => {
  const { clock, server, within, b, leak } = await replicas()
  server.mayAbort = false
  const transaction = await leak()
  await expect(within(4 * LEASE_MS, b.shop.lock('x', nothing, { waitMs: 3 * LEASE_MS }))).rejects.toThrow(
    'not free',
  )
  const next = b.shop.lock('x', nothing)
  await clock.advanceAsync(LEASE_MS / 2)
  expect(transaction.commit()).toBe(true)
  await within(LEASE_MS, next)
  expect(b.process.reports).toHaveLength(1)
  expect(inspect(b.process.reports)).toContain('allow it')
})

it('still waits for the transaction after a request about its mark has failed', async () => {
  const { clock, within, b, leak } = await replicas()
  const transaction = await leak()
  void b.process.next('marks', { losesReply: true })
  let hasBegun = false
  const next = b.shop.lock('x', () => (hasBegun = true))
  await clock.advanceAsync(0.8 * LEASE_MS)
  expect([hasBegun, transaction.commit()]).toEqual([false, true])
  await within(LEASE_MS, next)
})

it('does not skip the work of a single attempt at an election', async () => {
  const { clock, server, within, lead, a, b } = await replicas()
  const leadership = await lead(a.process)
  const transaction = ModelTransaction.checked(server, leadership)
  await within(LEASE_MS, leadership.resign())
  const attempt = b.process.election('job').tryLead(() => transaction.abort())
  await clock.advanceAsync(LEASE_MS / 2)
  expect(transaction.commit()).toBe(true)
  expect(await within(LEASE_MS, attempt)).toMatchObject({ value: false })
})
