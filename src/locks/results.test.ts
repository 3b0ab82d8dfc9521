/** What becomes of a call whose work returns further work, and which types a call infers. */
import { ChildProcess } from 'node:child_process'
import { Readable } from 'node:stream'
import { of } from 'rxjs'
import { expect, expectTypeOf, it } from 'vitest'
import type { Lock, LockList, Mandate, ReleasableLock } from '../app/index.ts'
import { testFleet } from '../../test/app/fleet.ts'

function* rows(): Generator<number> {
  yield 1
}

async function* pages(): AsyncGenerator<number> {
  yield 1
}

it.each<[string, () => unknown, string]>([
  ['an Observable', () => of(1), 'lastValueFrom'],
  ['a promise of an Observable', async () => of(1), 'lastValueFrom'],
  ['a generator', rows, 'for await'],
  ['an async generator', pages, 'for await'],
])('a call whose work returns %s fails, says what to write, and frees the lock', async (_, work, advice) => {
  const fleet = testFleet()
  const shop = fleet.application('a')
  for (const call of [
    () => shop.lock('x', work),
    () => shop.tryLock('x', work),
    () => shop.lock(['x', 'y'], work),
  ])
    await expect(fleet.settle(call(), 100)).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
      message: expect.stringMatching(new RegExp(`${advice}.*on purpose`)) as string,
    })
  expect(await fleet.settle(shop.metrics(), 50)).toContain('outcome="failed"} 3\n')
})

it.each<[string, unknown, RegExp]>([
  ['a child process that has not ended', new ChildProcess(), /lock "x".*promisify\(execFile\)/],
  ['pending promises', [new Promise(() => undefined)], /lock "x".*Promise\.all/],
])('calls whose work returns %s succeed, with one warning', async (_, result, advice) => {
  const fleet = testFleet()
  const shop = fleet.application('a')
  const work = (): unknown => result
  expect(await fleet.settle(shop.lock('x', work), 100)).toBe(result)
  expect(await fleet.settle(shop.lock(['y', 'z'], work), 100)).toBe(result)
  expect(fleet.advice).toEqual([expect.stringMatching(advice)])
})

const strictConfig = new Proxy({}, { get: (_, key) => (key === 'then' ? undefined : expect.unreachable()) })

it('any other result passes without a warning', async () => {
  const fleet = testFleet()
  const shop = fleet.application('a')
  const results = [
    { result: of(1) },
    Readable.from(pages()),
    new Response('body'),
    new Map().keys(),
    [{ id: 1 }, null],
    strictConfig,
    [new Proxy({}, { get: () => expect.unreachable() })],
    { exitCode: null, signalCode: null },
  ]
  for (const result of results) {
    const call = shop.lock('x', () => result).then((value) => value === result)
    expect(await fleet.settle(call, 100)).toBe(true)
  }
  expect(fleet.advice).toEqual([])
})

it('a name of the type `any` is one name, as is that of a wrapper', async () => {
  const fleet = testFleet()
  const shop = fleet.application('a')
  // oxlint-disable-next-line typescript/no-explicit-any
  const id: any = 'x'
  const calls = [
    shop.lock(id, (lock) => expectTypeOf(lock).toEqualTypeOf<Lock>()),
    shop.tryLock(id, (lock) => expectTypeOf(lock).toEqualTypeOf<Lock>()),
    shop.lock(['y', 'z'], (list) => expectTypeOf(list).toEqualTypeOf<LockList>()),
  ]
  await fleet.settle(Promise.all(calls), 100)
  const held = await fleet.settle(shop.acquireLock(id), 100)
  expectTypeOf(held).toEqualTypeOf<ReleasableLock>()
  expectTypeOf<Parameters<Mandate['lock']>[0]>().toEqualTypeOf<string>()
  expect(held.name).toBe('x')
  await fleet.settle(held.release(), 100)
})

it('a long result is not read to its end while the lock is held', async () => {
  const fleet = testFleet()
  const rows = Object.defineProperty(Array.from({ length: 1000 }), 999, { get: () => expect.unreachable() })
  const call = fleet.application('a').lock(['x', 'y'], () => rows)
  expect(await fleet.settle(call, 100)).toBe(rows)
})
