/** The recipes of docs/guides/locks.md, as they are printed. */
import { expect, it } from 'vitest'
import { pause } from '../../src/waiting/pause.ts'
import { documentedCode, importWithSources } from '../conformance/documented-example.ts'
import { testFleet } from './fleet.ts'

/** Returns the function `name` of the first example after `heading`, in which `given` stands for what it leaves out. */
async function recipe<Call>(heading: string, name: string, given: object): Promise<Call> {
  const [, imports = '', code] = /^(import .*\n)?([^]*)$/.exec(documentedCode('guides/locks', heading))!
  const text = `${imports}export default ({ ${Object.keys(given).join()} }) => {\n${code}\nreturn ${name}\n}`
  return (await importWithSources<{ default(given: object): Call }>(`locks-${name}`, text)).default(given)
}

it('a token that can be refreshed only once is refreshed once, and stored although close() begins', async () => {
  const fleet = testFleet({ onDatabase: true })
  const store = { grant: { accessToken: 'old', refreshToken: 'first', expiresAt: 0 } }
  const spent: string[] = []
  const shops = ['a', 'b'].map((id) => fleet.application(id))
  const calls = []
  for (const shop of shops) {
    const accessToken = await recipe<(account: string) => Promise<string>>('# Distributed', 'accessToken', {
      shop,
      loadGrant: () => store.grant,
      saveGrant: (_: string, grant: typeof store.grant) => (store.grant = grant),
      async refresh(token: string, signal: AbortSignal) {
        spent.push(token)
        void shop.close()
        await pause(fleet.clock, 1000, signal)
        return { accessToken: 'new', refreshToken: 'second', expiresAt: Infinity }
      },
    })
    calls.push(() => accessToken('acme'))
  }
  expect(await fleet.settle(Promise.all(calls.map((call) => call())), 29_000)).toEqual(['new', 'new'])
  expect([spent, store.grant.refreshToken]).toEqual([['first'], 'second'])
})

it('a handler answers 409 for a holder, and rejects in an outage', async () => {
  const fleet = testFleet()
  const backend = fleet.connect('a')
  const given = { shop: fleet.application('a', { backend }), pay: () => undefined }
  const checkout = await recipe<(order: string) => Promise<number>>('## Tell a busy', 'checkout', given)
  const held = await fleet.settle(fleet.application('b').acquireLock('order:1'), 100)
  expect(await fleet.settle(Promise.all([checkout('1'), checkout('2')]), 7000)).toEqual([409, 200])
  fleet.store.faults.disconnect(backend)
  await expect(fleet.settle(checkout('2'), 7000)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  await fleet.settle(held.release(), 100)
})

it('a handler does not answer 409 if it has paid, and then finds another lock busy', async () => {
  const fleet = testFleet()
  const shop = fleet.application('a')
  const pay = (): Promise<void> => (fleet.log.push('paid'), shop.lock('stock', () => {}, { waitMs: 100 }))
  const checkout = await recipe<(order: string) => Promise<number>>('## Tell a busy', 'checkout', {
    shop,
    pay,
  })
  const held = await fleet.settle(fleet.application('b').acquireLock('stock'), 100)
  await expect(fleet.settle(checkout('1'), 1000)).rejects.toMatchObject({ code: 'TIMEOUT' })
  expect(fleet.log).toEqual(['paid'])
  await fleet.settle(held.release(), 100)
})

it('transfers in opposite directions take their locks without waiting for each other', async () => {
  const fleet = testFleet()
  const moves: string[] = []
  const move = (from: string, to: string): Promise<unknown> =>
    pause(fleet.clock, 10).then(() => moves.push(from + to))
  const transferOf = (id: string) =>
    recipe<(from: string, to: string) => Promise<void>>('## Take several', 'transfer', {
      shop: fleet.application(id),
      move,
    })
  const [a, b] = [await transferOf('a'), await transferOf('b')]
  await fleet.settle(Promise.all([a('x', 'y'), b('y', 'x'), a('x', 'x')]), 1000)
  expect(moves.toSorted()).toEqual(['xx', 'xy', 'yx'])
})
