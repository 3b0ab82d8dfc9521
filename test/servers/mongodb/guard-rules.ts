/** What MongoDB's guard has to do with every driver, and on a replica set as well as behind a router. */
import { expect, it } from 'vitest'
import { fenceOf } from '../../../src/fencing/index.ts'
import { PATIENTLY, type Replica } from './guarded.ts'

/** `open` starts a replica. */
export function playGuardRules(open: (prefix: string, leaseMs?: number) => Promise<Replica>): void {
  it("commits with the holder's token, and not with a former one, even if the refusal is ignored", async () => {
    await using own = await open('refusal')
    const stale = await own.shop.lock(
      'seat',
      async (lock) => {
        expect(await own.carryOn(own.begin(), lock, 'valid')).toBeUndefined()
        return [lock, { ...fenceOf(lock) }]
      },
      PATIENTLY,
    )
    await own.shop.lock('seat', async () => {
      for (const holder of stale)
        expect(await own.carryOn(own.begin(), holder, 'stale')).toBe('LEADERSHIP_LOST')
    })
    expect(await own.buyers()).toEqual(['valid'])
  })

  it('refuses a check that is not the first operation of its transaction', async () => {
    await using own = await open('late')
    await using lock = await own.shop.acquireLock('seat', PATIENTLY)
    const session = own.begin()
    await own.orders.findOne({}, { session })
    expect(await own.carryOn(session, lock, 'late')).toBe('INVALID_OPTIONS')
    expect(await own.buyers()).toEqual([])
  })

  it('aborts a transaction that is still open a lease after its release, and logs that', async () => {
    await using own = await open('leak', 5000)
    const leaked = await own.shop.lock('seat', (lock) => own.open(lock, 'leaked'), PATIENTLY)
    await own.shop.lock('seat', (lock) => own.carryOn(own.begin(), lock, 'next'), { waitMs: 45_000 })
    await expect(leaked.commitTransaction()).rejects.toThrow(/abort|kill/i)
    expect(await own.buyers()).toEqual(['next'])
    expect(own.reports).toContainEqual(expect.objectContaining({ during: 'transaction of lock "seat"' }))
  })
}
