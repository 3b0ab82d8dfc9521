import { describe, expect, it } from 'vitest'
import type { Adapter, ModelProcess } from '../../../test/support/database/model-process.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { isStoredAsLock } from '../../lock-contract/recognition.ts'
import { Locks } from '../../locks/locks.ts'
import { BATCH_MAX } from './election-table.ts'
import { isStandby, memoName, TOKEN_FLOOR } from './row-names.ts'

const LONG_LEASE_MS = 60_000

function sweptScene() {
  const stage = scene()
  const { server, within } = stage
  return {
    ...stage,
    /** Adds a row that was released long ago. */
    plant: (name: string, token: bigint, metadata: string | null = null): void =>
      void server.rows.set(name, { name, token, session: null, holder: null, metadata }),
    /** Opens a session and closes it at once, as a short-lived process does. */
    visit: async ({ id, backend }: ModelProcess): Promise<void> => {
      const share = await within(50, backend.share({ candidateId: id }, {}))
      await within(50, share.leave({}))
    },
  }
}

describe('a sweep', () => {
  it('takes two requests every sixty leases if there is nothing to delete', async () => {
    const { clock, start, within } = scene()
    const a = start('a')
    await within(50, a.backend.share({ candidateId: 'a' }, {}))
    a.requests.length = 0
    await clock.advanceAsync(65 * LEASE_MS)
    expect(a.requests.filter((each) => each !== 'sync')).toEqual(['purge', 'list', 'purge', 'list'])
  })

  it.each([0, LEASE_MS])('follows ten to thirteen leases after a release (led for %i ms)', async (ledMs) => {
    const { clock, server, start, within, lead } = scene()
    const leadership = await lead(start('a'))
    await clock.advanceAsync(ledMs)
    await within(10, leadership.resign())
    await clock.advanceAsync(10 * LEASE_MS - 10)
    expect(server.rows.has('job')).toBe(true)
    await clock.advanceAsync(3 * LEASE_MS)
    expect(server.rows.has('job')).toBe(false)
  })

  it('of a short-lived process reads one page, and its next one continues there', async () => {
    const { server, start, plant, visit } = sweptScene()
    for (let index = 0; index < 300; index++) plant(memoName(`job-${index}`), 0n, 'kept')
    plant('old', 1n)
    const a = start('a')
    await visit(a)
    expect(server.rows.has('old')).toBe(true)
    await visit(a)
    expect(server.rows.has('old')).toBe(false)
  })

  it('keeps up with processes that take many locks, and end before their first renewal', async () => {
    const { clock, server, start, within } = scene()
    for (const id of ['a', 'b', 'c']) {
      const { lock, close } = new Locks({ name: 'shop', backend: start(id).backend })
      const calls = Array.from({ length: 2 * BATCH_MAX }, (_, index) =>
        lock(`${id}:${index}`, () => undefined),
      )
      await within(LEASE_MS / 4, Promise.all(calls).then(close))
      await clock.advanceAsync(11 * LEASE_MS)
    }
    expect([...server.rows.keys()].filter(isStoredAsLock)).toHaveLength(2 * BATCH_MAX)
  })

  describe('by short sessions', () => {
    function tableOf(pages: number, adapt?: Adapter) {
      const { clock, start, plant } = sweptScene()
      for (let index = 0; index < (pages - 0.5) * BATCH_MAX; index++)
        plant(memoName(`job-${index}`), 0n, 'kept')
      const a = start('a', LONG_LEASE_MS, adapt)
      /** Counts the sweep's requests during so many sessions. */
      const requestsOf = async (sessions: number) => {
        a.requests.length = 0
        for (let index = 0; index < sessions; index++) {
          const visit = a.backend.share({ candidateId: 'a' }, {}).then((share) => share.leave({}))
          await clock.advanceAsync(100)
          await visit
        }
        const count = (name: string): number => a.requests.filter((each) => each === name).length
        return { purges: count('purge'), pages: count('list') }
      }
      return { clock, requestsOf }
    }

    it('reads one page at each close, and at most 40 in two leases', async () => {
      const { clock, requestsOf } = tableOf(45)
      expect(await requestsOf(3)).toEqual({ purges: 1, pages: 3 })
      expect(await requestsOf(50)).toEqual({ purges: 0, pages: 37 })
      await clock.advanceAsync(2 * LONG_LEASE_MS)
      expect(await requestsOf(10)).toEqual({ purges: 1, pages: 5 })
    })

    it('uses up its turn when it has finished', async () => {
      expect(await tableOf(3).requestsOf(10)).toEqual({ purges: 1, pages: 3 })
    })

    it('uses up its turn when it fails', async () => {
      let attempts = 0
      const { requestsOf } = tableOf(5, (table) => ({
        list: (...request) =>
          ++attempts === 2 ? Promise.reject(new Error('refused')) : table.list(...request),
      }))
      await requestsOf(10)
      expect(attempts).toBe(2)
    })
  })

  it('keeps the row of a standby, however long it has been waiting', async () => {
    const { clock, server, start, lead, visit } = sweptScene()
    await lead(start('a'))
    void start('b').election('job').campaign()
    await clock.advanceAsync(11 * LEASE_MS)
    await visit(start('c'))
    expect([...server.rows.keys()].filter(isStandby)).toHaveLength(1)
  })

  it('does not delete an election whose release has been held up', async () => {
    const { server, start, plant, visit } = sweptScene()
    plant('led until now', 1n, '{}')
    server.locked.add('led until now')
    await visit(start('a'))
    expect(server.rows.has('led until now')).toBe(true)
  })
})

describe('the floor of tokens', () => {
  it.each([
    ['rises to the highest token that is deleted', '5', '30'],
    ['never falls', '70', '70'],
  ])('%s', async (_, before, after) => {
    const { server, start, plant, visit } = sweptScene()
    plant(TOKEN_FLOOR, 0n, before)
    plant('first', 10n)
    plant('second', 30n)
    plant('third', 20n)
    await visit(start('a'))
    expect([server.rows.has('second'), server.read(TOKEN_FLOOR).metadata]).toEqual([false, after])
  })

  it('keeps a row from being deleted if a rival has raised it less far in the meantime', async () => {
    const { server, start, plant, visit } = sweptScene()
    await visit(start('first user'))
    plant('old', 30n)
    const a = start('a')
    void a.next('swap').then(() => plant(TOKEN_FLOOR, 0n, '20'))
    await visit(a)
    expect([server.rows.has('old'), server.read(TOKEN_FLOOR).metadata]).toEqual([true, '20'])
  })
})
