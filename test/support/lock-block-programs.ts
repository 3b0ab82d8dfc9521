/** How a block under `await using` ends after its lock was lost, or after it was told to stop. */
import { inspect } from 'node:util'
import { expect } from 'vitest'
import type { ReleasableLock } from '../../src/app/index.ts'
import { postgresGuard } from '../../src/fencing/postgres-guard.ts'
import { aborted, errorOf, INTERRUPTED, request, type Programs, type Stage } from './lock-stage.ts'

const LOST = { code: 'LEADERSHIP_LOST' }

/** `lose()` resolves once another replica has had the lock, and reads nothing of the block's own. */
async function block<T>(
  stage: Stage,
  body: (lock: ReleasableLock, lose: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const [own, other] = [await stage.replica(), await stage.replica()]
  await using lock = await own.shop.acquireLock('account')
  return await body(lock, () => (own.cut(), other.shop.lock('account', () => undefined)))
}

const suppressing = (suppressed: object): object => ({
  name: 'SuppressedError',
  error: INTERRUPTED,
  suppressed,
})

export const BLOCK_PROGRAMS: Programs = {
  async 'a block that has lost its lock is no success, even if it has logged that lock'(stage) {
    const call = block(stage, (lock, lose) => lose().then(() => inspect(lock) + JSON.stringify(lock)))
    expect(await errorOf(call)).toMatchObject({ ...INTERRUPTED, cause: LOST })
  },

  async 'a block that outlasts its timeoutMs by a lease is no success'({ replica }) {
    const [a, b] = [await replica(), await replica()]
    const hang = async (): Promise<void> => {
      await using _ = await a.shop.acquireLock('account', { timeoutMs: 50 })
      await b.shop.lock('account', () => undefined)
    }
    expect(await errorOf(hang())).toMatchObject(INTERRUPTED)
  },

  async 'a block that ends at its signal is no success, although it has kept its lock or its list'({
    replica,
  }) {
    const { shop } = await replica()
    const options = { timeoutMs: 50 }
    for (const acquire of [
      () => shop.acquireLock('a', options),
      () => shop.acquireLock(['a', 'b'], options),
    ]) {
      const stop = async (): Promise<void> => {
        await using held = await acquire()
        await aborted(held.signal)
        held.assertValid()
      }
      expect(await errorOf(stop())).toMatchObject({ ...INTERRUPTED, cause: { code: 'TIMEOUT' } })
    }
  },

  async 'a block that was told to stop succeeds if it has not read its signal, or has released first'({
    replica,
  }) {
    const [{ shop }, client] = [await replica(), new AbortController()]
    await using payment = await shop.acquireLock('payment', { signal: client.signal })
    await using report = await shop.acquireLock('report', { signal: client.signal })
    const { signal } = report
    await report.release()
    client.abort()
    expect([signal.aborted, payment.leaseSignal.aborted]).toEqual([true, false])
  },

  async 'a block that has seen its loss gets no second error, although it has read its signal'(stage) {
    const call = block(stage, (lock, lose) => Promise.all([aborted(lock.signal), lose()]).then(lock.isValid))
    expect(await call).toBe(false)
  },

  async 'a loop whose block throws at its signal during a deploy logs nothing'(stage) {
    const [{ shop }, begun] = [await stage.replica(), Promise.withResolvers<void>()]
    const ended = Promise.withResolvers<unknown>()
    const relay = async (signal: AbortSignal): Promise<void> => {
      await using lock = await shop.acquireLock('orders', { signal })
      begun.resolve()
      await request(lock.signal)
    }
    shop.loop('relay', ({ signal }) => {
      const relaying = relay(signal)
      ended.resolve(errorOf(relaying))
      return relaying
    })
    await begun.promise
    await shop.close()
    expect(await ended.promise).toMatchObject(suppressing(INTERRUPTED))
    expect(stage.failures.filter((error) => error instanceof SuppressedError)).toEqual([])
  },

  async 'a block that learns of its loss from assertValid() ends with that error'(stage) {
    expect(await errorOf(block(stage, (lock, lose) => lose().then(lock.assertValid)))).toMatchObject(LOST)
  },

  async 'a block that learns of its loss from isValid() may compensate'(stage) {
    const call = block(stage, (lock, lose) => lose().then(() => (lock.isValid() ? 'paid' : 'refunded')))
    expect(await call).toBe('refunded')
  },

  async 'a block that learns of its loss from a guard ends with that refusal'(stage) {
    const call = block(stage, async (lock, lose) => {
      await lose()
      throw postgresGuard().refusalOf({ code: 'MD001' }, lock) ?? new Error('the guard has not refused it')
    })
    expect(await errorOf(call)).toMatchObject(LOST)
  },

  async 'a block has not seen its loss if a guard has only examined another error'(stage) {
    const call = block(stage, (lock, lose) =>
      lose().then(() => postgresGuard().refusalOf({ code: '23505' }, lock)),
    )
    expect(await errorOf(call)).toMatchObject(INTERRUPTED)
  },

  async 'a block that ends at leaseSignal is no success'(stage) {
    const call = block(stage, (lock, lose) => Promise.all([aborted(lock.leaseSignal), lose()]))
    expect(await errorOf(call)).toMatchObject(INTERRUPTED)
  },

  async 'a block that loses its lock after assertValid() is no success'(stage) {
    const call = block(stage, (lock, lose) => (lock.assertValid(), lose()))
    expect(await errorOf(call)).toMatchObject(INTERRUPTED)
  },

  async 'release() resolves after a loss, and the block is still no success'(stage) {
    const steps: string[] = []
    const call = block(stage, async (lock, lose) => {
      await lose()
      await lock.release()
      steps.push('released')
    })
    expect([await errorOf(call), steps]).toMatchObject([INTERRUPTED, ['released']])
  },

  async 'a block that throws after an unseen loss ends with both errors'(stage) {
    const call = block(stage, (_, lose) => lose().then(() => Promise.reject(new RangeError('its own'))))
    expect(await errorOf(call)).toMatchObject(suppressing({ message: 'its own' }))
  },

  async 'a block whose request the loss cuts off ends with both errors'(stage) {
    const call = block(stage, (lock, lose) => lose().then(() => request(lock.leaseSignal)))
    expect(await errorOf(call)).toMatchObject(suppressing(INTERRUPTED))
  },

  async 'a block that has lost two locks, and asserts one, hears of the other too'(stage) {
    const replica = await stage.replica()
    const transfer = async (): Promise<void> => {
      await using from = await replica.shop.acquireLock('from')
      await using to = await replica.shop.acquireLock('to')
      replica.cut()
      await Promise.all([aborted(from.leaseSignal), aborted(to.leaseSignal)])
      for (const lock of [from, to]) lock.assertValid()
    }
    expect(await errorOf(transfer())).toMatchObject(suppressing(LOST))
  },

  async 'a block hears once that it has lost its list'(stage) {
    const replica = await stage.replica()
    const lists = await Promise.all([
      replica.shop.acquireLock(['a', 'b']),
      replica.shop.acquireLock(['c', 'd']),
    ])
    replica.cut()
    const ends = lists.map(async (held, index) => {
      await using list = held
      await aborted(list.leaseSignal)
      if (index === 0) list.assertValid()
    })
    expect(await Promise.all(ends.map(errorOf))).toMatchObject([LOST, INTERRUPTED])
  },
}
