/** A promoted standby has the grant of a living session, but lacks its release. */
import { expect, it, onTestFinished } from 'vitest'
import { createElection } from '../../election/election.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { defineDatabase } from './define-database.ts'
import type { Bid, ElectionTable } from './election-table.ts'

const LEASE_MS = 1000
const ofRival = { session: 'rival', token: 100n }

async function leading() {
  const clock = manualClock()
  const rows = new Map<string, { readonly session: string | null; readonly token: bigint }>()
  const server = { history: 'primary', lostAnswers: 0, unreadable: '', reads: 0, frees: 0, readMs: 0 }
  /** While this is a list, each `take` is kept in it without an answer, and a rival's late renewal is committed. */
  let delayed: Bid[] | undefined
  const table: Partial<ElectionTable> = {
    prepare: async () => 'scope',
    join: async () => 0,
    renew: async () => server.history,
    read: async (election, { standby }) => {
      if (server.readMs > 0) await pause(clock, server.readMs)
      server.reads += 1
      if (server.unreadable === election) throw new Error('connection lost')
      const { session = null, token = 0n } = rows.get(election) ?? {}
      const leader = session === null ? null : { id: session, token, metadata: {} }
      return { session, token, leader, freeInMs: leader ? LEASE_MS : 0, isRenewed: standby !== undefined }
    },
    take: async (bid) => {
      if (delayed?.push(bid)) {
        rows.set(bid.election, { session: 'rival', token: bid.seen })
        throw new Error('connection lost')
      }
      rows.set(bid.election, { session: bid.session, token: bid.seen + 1n })
      return bid.seen + 1n
    },
    free: async ({ election, session, seen }) => {
      server.frees += 1
      const row = rows.get(election)
      if (row?.token === seen && row.session !== 'rival')
        rows.set(election, { session: null, token: row.token + 1n })
      if (server.lostAnswers-- > 0) throw new Error('connection lost')
      return row?.session === session
    },
    leave: async () => undefined,
    close: async () => undefined,
  }
  const options = { clock, leaseMs: LEASE_MS, onBackgroundFailure: () => undefined }
  const backend = defineDatabase(options, () => table as ElectionTable)
  onTestFinished(async () => void (await Promise.all([backend.close(), clock.advanceAsync(LEASE_MS)])))
  const pass = (): Promise<void> => clock.advanceAsync(3 * LEASE_MS)
  const election = createElection({ name: 'billing', backend })
  const leadership = await election.campaign()
  const grant = rows.get('billing')!
  return {
    backend,
    clock,
    server,
    pass,
    election,
    rows,
    delayTakes: (): readonly Bid[] => (delayed = []),
    resign: () => Promise.all([leadership.resign(), pass()]),
    /** Campaigns behind a rival, and resolves with a function that cancels the campaign. */
    waitFor: async (name: string) => {
      rows.set(name, ofRival)
      const cancel = new AbortController()
      const waiting = name === 'billing' ? election : createElection({ name, backend })
      waiting.campaign({ signal: cancel.signal }).catch(() => undefined)
      await pass()
      return () => (cancel.abort(), pass())
    },
    promote: (session = grant.session) => {
      rows.set('billing', { ...grant, session })
      server.history = 'standby'
      return pass()
    },
    holder: () => rows.get('billing')?.session,
  }
}

it('repeats the release once after a later campaign was cancelled', async () => {
  const { resign, waitFor, promote, holder, server } = await leading()
  await resign()
  const cancel = await waitFor('billing')
  await cancel()
  await promote()
  expect({ holder: holder(), frees: server.frees }).toEqual({ holder: null, frees: 2 })
})

it('repeats the release if a campaign is cancelled before it has read the new server', async () => {
  const { resign, waitFor, promote, holder, server } = await leading()
  await resign()
  const cancel = await waitFor('billing')
  server.unreadable = 'billing'
  await promote()
  server.unreadable = ''
  await cancel()
  expect(holder()).toBeNull()
})

it('repeats a release whose first answer was lost', async () => {
  const { resign, promote, holder, server } = await leading()
  server.lostAnswers = 1
  await resign()
  await promote()
  expect(holder()).toBeNull()
})

it('repeats the release while the session only waits for another election', async () => {
  const { resign, waitFor, promote, holder } = await leading()
  await resign()
  await waitFor('reports')
  await promote()
  expect(holder()).toBeNull()
})

it('does not repeat the release while the session leads again', async () => {
  const { resign, election, pass, server } = await leading()
  await resign()
  const [leadership] = await Promise.all([election.campaign(), pass()])
  server.history = 'standby'
  await pass()
  expect({ isValid: leadership.isValid(), frees: server.frees }).toEqual({ isValid: true, frees: 1 })
})

it('does not free a rival that has got the same token from the new server', async () => {
  const { resign, promote, holder } = await leading()
  await resign()
  await promote('rival')
  expect(holder()).toBe('rival')
})

it('does not free an election that it wins again while it checks other releases', async () => {
  const { backend, clock, resign, election, pass, server, holder } = await leading()
  await resign()
  for (let order = 0; order < 50; order++)
    await createElection({ name: `order-${order}`, backend }).lead(() => 'done')
  Object.assign(server, { history: 'standby', readMs: 50 })
  await clock.advanceAsync(1.5 * LEASE_MS)
  await Promise.all([election.campaign(), pass()])
  server.readMs = 0
  expect(holder()).not.toBeNull()
})

it('frees an election although the check of a newer release keeps failing', async () => {
  const { backend, resign, promote, holder, server } = await leading()
  await resign()
  await createElection({ name: 'locked', backend }).lead(() => 'done')
  server.unreadable = 'locked'
  await promote()
  expect(holder()).toBeNull()
})

it('checks each of the last 1,000 releases once', async () => {
  const { backend, resign, promote, server } = await leading()
  await resign()
  for (let order = 0; order < 1000; order++)
    await createElection({ name: `order-${order}`, backend }).lead(() => 'done')
  server.reads = 0
  await promote()
  expect(server.reads).toBe(1000)
})

it('frees the win of a cancelled campaign whose request arrives after the rival has expired', async () => {
  const { resign, delayTakes, election, pass, rows, holder, server } = await leading()
  await resign()
  const delayed = delayTakes()
  const cancel = new AbortController()
  election.campaign({ signal: cancel.signal }).catch(() => undefined)
  await pass()
  cancel.abort()
  await pass()
  expect(holder()).toBe('rival')
  const { session, seen } = delayed[0]!
  rows.set('billing', { session, token: seen + 1n })
  await pass()
  expect(holder()).toBeNull()
  const { reads } = server
  await pass()
  expect(server.reads).toBe(reads)
})
