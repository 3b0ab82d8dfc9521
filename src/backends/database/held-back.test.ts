import { describe, expect, it, vi } from 'vitest'
import { scene } from '../../../test/support/database/scene.ts'
import { createMandate } from '../../app/index.ts'
import { pause } from '../../waiting/pause.ts'

const LEASE_MS = 10_000

it('tells a single attempt that the lock is held back, if a long lease outlasts that attempt', async () => {
  const { clock, server, start, within, lead } = scene()
  await lead(start('job', 10 * LEASE_MS))
  const { backend } = start('a', LEASE_MS)
  const shop = createMandate({ name: 'shop', backend, candidate: { id: 'a' }, logger: false })
  await within(20 * LEASE_MS, shop.acquireLock('own'))
  server.promote(0)
  await clock.advanceAsync(LEASE_MS / 2)
  await expect(
    within(
      4 * LEASE_MS,
      shop.tryLock('x', () => 1),
    ),
  ).rejects.toThrow(/holds it back/)
})

describe.each([
  ['with the answer to its bid', 0, {}],
  ['before its bid', 0.4 * LEASE_MS, {}],
  ['and has an exactName', 0, { exactName: 'billing' }],
])('the winner of a lock that learns of lost data %s', (_, noticedMs, options) => {
  /** The first process has won `x`, and has to sit out a lease before its work begins. */
  async function heldBack() {
    const { clock, server, start, within } = scene()
    const open = (id: string) =>
      createMandate({ name: 'shop', backend: start(id, LEASE_MS).backend, candidate: { id }, logger: false })
    const [first, second] = [open('a'), open('b')]
    for (const shop of [first, second])
      await within(2 * LEASE_MS, shop.acquireLock(shop === first ? 'a' : 'b'))
    server.promote(0)
    await clock.advanceAsync(noticedMs)
    const work = vi.fn<() => Promise<void>>(() => pause(clock, LEASE_MS))
    void first.lock('x', work, options)
    await clock.advanceAsync(20)
    return { within, second, work }
  }

  it('is no reason for a rival to skip its work, until its own has begun', async () => {
    const { within, second, work } = await heldBack()
    const attempt = second.tryLock('x', () => undefined, options)
    expect(await within(1.5 * LEASE_MS, attempt)).toMatchObject({ ran: false })
    expect(work).toHaveBeenCalledOnce()
  })

  it('is not called a holder when the wait of a rival is over', async () => {
    const { within, second } = await heldBack()
    const call = second.lock('x', () => undefined, { ...options, waitMs: 1000 })
    await expect(within(LEASE_MS, call)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  })
})
