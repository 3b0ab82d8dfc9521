import { describe, expect, it, vi } from 'vitest'
import { scene } from '../../../test/support/database/scene.ts'
import { createMandate } from '../../app/index.ts'
import type { Metadata } from '../../contract/backend.ts'
import { HELD_BACK_KEY } from '../../lock-contract/stored-names.ts'
import { readStatus } from '../../diagnosis/status.ts'
import type { Candidate } from '../../election/candidate.ts'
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
  ).rejects.toThrow(
    /holds it back for another [\d.]+ (s|min), because .* the candidate 'job' has the longest lease/,
  )
})

it.each([
  [LEASE_MS, []],
  [
    60 * LEASE_MS,
    [/^The store holds back every lock .* another [\d.]+ min, until \d{4}-.* 'job' has a lease of 10 min$/],
  ],
])(
  'after a failover beside a lease of %i ms, the status has the problems %s until locks work',
  async (leaseMs, problems) => {
    const { clock, server, start, within, lead } = scene()
    await lead(start('job', leaseMs))
    const { backend } = start('a', LEASE_MS)
    const shop = createMandate({ name: 'shop', backend, logger: false })
    const read = async () =>
      (await within(1000, readStatus({ backend }))).problems.map(({ description }) => description)
    await within(2 * leaseMs, shop.acquireLock('own'))
    server.promote(0)
    await clock.advanceAsync(LEASE_MS / 2)
    expect(await read()).toEqual(problems.map((pattern) => expect.stringMatching(pattern) as unknown))
    await within(
      2 * leaseMs,
      shop.lock('x', () => 1, { waitMs: Infinity }),
    )
    expect(await read()).toEqual([])
  },
)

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

it('begins the work of many locks that were held back with a few requests', async () => {
  const { server, start, within } = scene()
  const process = start('a', LEASE_MS)
  const shop = createMandate({ name: 'shop', backend: process.backend, logger: false })
  await within(2 * LEASE_MS, shop.acquireLock('own'))
  server.promote(0)
  const calls = Array.from({ length: 100 }, (_, index) => shop.acquireLock(`order:${index}`))
  await within(2 * LEASE_MS, Promise.all(calls))
  expect(process.requests.filter((each) => each === 'publish').length).toBeOneOf([1, 2, 3, 4])
  expect([...server.rows.values()].filter(({ metadata }) => metadata?.includes(HELD_BACK_KEY))).toEqual([])
})

it('does not report a winner that is held back as a living rival', async () => {
  const { clock, server, start, lead } = scene()
  const [a, b] = [start('a'), start('b')]
  await lead(a)
  const onRival = vi.fn<() => void>()
  void (b.election('job') as unknown as Candidate).win({ onRival })
  const winAgain = async (metadata: Metadata): Promise<void> => {
    const row = server.rows.get('job')!
    server.rows.set('job', { ...row, token: row.token + 1n, metadata: JSON.stringify(metadata) })
    server.announce('-', row.session!, 'job')
    await clock.advanceAsync(3)
  }
  await clock.advanceAsync(50)
  await winAgain({ [HELD_BACK_KEY]: '1' })
  expect(onRival).not.toHaveBeenCalled()
  await winAgain({})
  expect(onRival).toHaveBeenCalledOnce()
})
