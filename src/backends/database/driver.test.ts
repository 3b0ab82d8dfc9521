import { expect, it } from 'vitest'
import { createElection } from '../../election/election.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { defineDatabase } from './define-database.ts'
import type { ElectionTable, SeenElection } from './election-table.ts'

it('repeats the opening of a session under the same id, because the first request may have been carried out', async () => {
  let open: string | undefined
  let answers = 0
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    join: ({ id }) => {
      open ??= id
      answers += 1
      if (answers === 1) return Promise.reject(new Error('connection lost'))
      return Promise.resolve(open === id ? 0 : 1000)
    },
    renew: () => Promise.resolve('same server'),
    leave: () => Promise.resolve(),
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({}, () => table as ElectionTable)
  await expect(backend.share({ candidateId: 'a' }, {})).rejects.toThrow('connection lost')
  const share = await backend.share({ candidateId: 'a' }, {})
  expect(answers).toBe(2)
  await share.leave({})
})

it('opens a session with another lease under another id, although the first answer was lost', async () => {
  const ids = new Set<string>()
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    join: ({ id }) => {
      ids.add(id)
      return Promise.reject(new Error('connection lost'))
    },
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({}, () => table as ElectionTable)
  for (const leaseMs of [5000, 9000, 5000])
    await expect(backend.share({ candidateId: 'a', leaseMs }, {})).rejects.toThrow('connection lost')
  expect(ids.size).toBe(2)
})

it.each([
  [5000, false],
  [30_000, false],
  [3_600_000, true],
])("a wait of %i ms for an earlier session names the server's clock: %s", async (takenMs, isNamed) => {
  const clock = manualClock()
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    join: () => Promise.resolve(takenMs),
    close: () => Promise.resolve(),
  }
  const reports: string[] = []
  const onBackgroundFailure = ({ error }: { error: unknown }): void => void reports.push(String(error))
  const backend = defineDatabase(
    { clock, leaseMs: 10_000, onBackgroundFailure },
    () => table as ElectionTable,
  )
  const opening = Promise.allSettled([backend.share({ candidateId: 'a' }, {})])
  await clock.advanceAsync(1000)
  expect(reports.map((report) => report.includes("the server's clock"))).toEqual([isNamed])
  await backend.close()
  await opening
})

it('campaigns again if the database is silent while a session opens', async () => {
  const clock = manualClock()
  const silent = new Promise<never>(() => undefined)
  let isSilent = true
  const table: Partial<ElectionTable> = {
    prepare: () => (isSilent ? silent : Promise.resolve('scope')),
    join: () => Promise.resolve(0),
    renew: () => Promise.resolve('same server'),
    read: () =>
      Promise.resolve({ token: 0n, session: null, leader: null, freeInMs: 0, isRenewed: true } as never),
    take: () => Promise.resolve(1n),
    free: () => Promise.resolve(true),
    leave: () => Promise.resolve(),
    close: () => Promise.resolve(),
  }
  const reports: string[] = []
  const onBackgroundFailure = ({ error }: { error: unknown }): void => void reports.push(String(error))
  const backend = defineDatabase({ clock, onBackgroundFailure }, () => table as ElectionTable)
  const working = createElection({ name: 'job', backend }).lead(() => 'done')
  await clock.advanceAsync(5000)
  isSilent = false
  await clock.advanceAsync(5000)
  expect(await working).toBe('done')
  expect(reports).toEqual([expect.stringContaining('the database gave no answer within 5000 ms')])
  await backend.close()
})

it('waits for many elections of one leader with one read in each lease', async () => {
  const clock = manualClock()
  let reads = 0
  const seen = { token: 1n, session: 'other', leader: { id: 'b', token: 1n, metadata: {} }, isRenewed: true }
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    join: () => Promise.resolve(0),
    renew: () => Promise.resolve('same server'),
    read: () => {
      reads += 1
      return Promise.resolve({ ...seen, freeInMs: 8000 })
    },
    leave: () => Promise.resolve(),
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({ clock, leaseMs: 10_000 }, ({ notices }) => {
    notices.arrive = true
    return table as ElectionTable
  })
  const elections = Array.from({ length: 100 }, (_, index) =>
    createElection({ name: `job-${index}`, backend }),
  )
  const campaigns = Promise.allSettled(elections.map((election) => election.campaign()))
  await clock.advanceAsync(1000)
  const first = reads
  expect(first).toBeGreaterThanOrEqual(100)
  await clock.advanceAsync(50_000)
  expect(reads - first).toBeLessThanOrEqual(10)
  await backend.close()
  await campaigns
})

it('answers many calls of current() with one read that is sent after them', async () => {
  const clock = manualClock()
  let reads = 0
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    read: async () => {
      const token = BigInt(++reads)
      await pause(clock, 80)
      return {
        token,
        session: 'other',
        leader: { id: 'b', token, metadata: {} },
        freeInMs: 8000,
        isRenewed: false,
      }
    },
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({ clock }, () => table as ElectionTable)
  const election = createElection({ name: 'job', backend })
  const first = election.current()
  await clock.advanceAsync(40)
  const later = Promise.all(Array.from({ length: 50 }, () => election.current()))
  await clock.advanceAsync(120)
  expect(await first).toMatchObject({ leader: { token: 1n } })
  for (const state of await later) expect(state).toMatchObject({ leader: { token: 2n } })
  await backend.close()
})

it('tells an observer of the vacancy after the row of a dead leader was deleted', async () => {
  const clock = manualClock()
  let seen: SeenElection = {
    token: 7n,
    session: 'other',
    leader: { id: 'b', token: 7n, metadata: {} },
    freeInMs: 500,
    isRenewed: false,
  }
  const table: Partial<ElectionTable> = {
    prepare: () => Promise.resolve('scope'),
    read: () => Promise.resolve(seen),
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({ clock }, () => table as ElectionTable)
  const states = createElection({ name: 'job', backend }).observe()[Symbol.asyncIterator]()
  expect((await states.next()).value).toMatchObject({ type: 'led' })
  seen = { token: 0n, session: null, leader: null, freeInMs: 0, isRenewed: false }
  await clock.advanceAsync(1000)
  expect((await states.next()).value).toEqual({ type: 'vacant' })
  await backend.close()
})

it('keeps a leadership after a restart of the server, while it repeats many releases', async () => {
  const clock = manualClock()
  let [history, delayMs, frees] = ['first', 0, 0]
  const rows = new Map<string, string>()
  const slow = <T>(answer: T): Promise<T> =>
    delayMs === 0 ? Promise.resolve(answer) : pause(clock, delayMs).then(() => answer)
  const table: Partial<ElectionTable> = {
    prepare: () => slow('scope'),
    join: () => slow(0),
    renew: () => slow(history),
    read: (election) =>
      slow({ token: 1n, session: rows.get(election) ?? null, leader: null, freeInMs: 0, isRenewed: false }),
    take: ({ election, session }) => (rows.set(election, session), slow(1n)),
    free: () => (frees++, slow(true)),
    leave: () => slow(undefined),
    close: () => Promise.resolve(),
  }
  const backend = defineDatabase({ clock, leaseMs: 2000 }, () => table as ElectionTable)
  const leadership = await createElection({ name: 'billing', backend }).campaign()
  for (let order = 0; order < 200; order++)
    await createElection({ name: `order-${order}`, backend }).lead(() => 'done')
  history = 'second'
  delayMs = 40
  frees = 0
  await clock.advanceAsync(20_000)
  expect({ isValid: leadership.isValid(), frees }).toEqual({ isValid: true, frees: 200 })
  delayMs = 0
  await backend.close()
})

it('names a second lease of one candidate at once, and opens it when the first session is closed', async () => {
  const clock = manualClock()
  let open: string | undefined
  const table: Partial<ElectionTable> = {
    prepare: async () => 'scope',
    join: async ({ id }) => ((open ??= id) === id ? 0 : 600_000),
    renew: async () => 'same server',
    leave: async () => (open = undefined),
    close: async () => undefined,
  }
  const reports: string[] = []
  const onBackgroundFailure = ({ error }: { error: unknown }): void => void reports.push(String(error))
  const backend = defineDatabase({ clock, onBackgroundFailure }, () => table as ElectionTable)
  const first = await backend.share({ candidateId: 'a', leaseMs: 600_000 }, {})
  const second = backend.share({ candidateId: 'a' }, {})
  await clock.advanceAsync(1)
  expect(reports).toEqual([expect.stringContaining('use the same lease, or another candidate id')])
  await first.leave({})
  await clock.advanceAsync(5000)
  await (await second).leave({})
})

it.each([
  ['once, by a late request', [1, 9000, 4000, 0], 'open'],
  ['again and again', [9000, 8000, 7000], 'in use by another live process'],
])('an earlier session with the same candidate id is renewed %s', async (_, leftMs, outcome) => {
  const clock = manualClock()
  const table: Partial<ElectionTable> = {
    prepare: async () => 'scope',
    join: async () => leftMs.shift() ?? 0,
    renew: async () => 'same server',
    leave: async () => undefined,
    close: async () => undefined,
  }
  const backend = defineDatabase({ clock }, () => table as ElectionTable)
  const opening = backend.share({ candidateId: 'a' }, {}).then(() => 'open', String)
  await clock.advanceAsync(20_000)
  expect(await opening).toContain(outcome)
  await backend.close()
})
