/** During a rolling deploy and after a rollback, this release reads and rewrites what a later one has stored. */
import { describe, expect, onTestFinished, test } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { dashboardPage } from '../../src/dashboard/page/page.ts'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import { createElection, defineRecordStore } from '../../src/index.ts'
import { MINUTE_MS, START, testWorld, type World } from './replicas.ts'

const SEEDS = Number(process.env['JOB_SEEDS'] ?? 4)
const STEPS = 20
const INTERVAL_MS = 10 * MINUTE_MS
const [RECORD, CONTROLS, LIST] = ['shop.job.charge', 'shop.jobs.controls', 'shop.jobs']
const STORES = ['memory', 'database', 'records'] as const

interface LaterRecord {
  tick: number
  outcome: string
  attempt: number
  history: unknown[][]
  counts: Record<string, number>
  trigger?: object
  latest?: string
  more?: object
}

function recordStoreIn(world: World): (id: string) => Backend {
  const texts = new Map<string, string>()
  const read = async (name: string) => {
    const text = texts.get(name)
    return text === undefined ? null : { text, version: text }
  }
  const write = async (name: string, text: string, expected: string | null) =>
    (texts.get(name) ?? null) === expected ? (texts.set(name, text), text) : null
  const { clock, random, leaseMs } = world
  const onBackgroundFailure = ({ error }: { error: unknown }) => void world.failures.push(error)
  return (candidateId) =>
    defineRecordStore(
      { scope: 'test', read, write },
      { clock, random, leaseMs, candidateId, onBackgroundFailure },
    )
}

/** One replica of this release, whose job notes each attempt, and a later release that edits the store beside it. */
async function mixedFleet(store: (typeof STORES)[number], seed = 1) {
  const world = testWorld({ seed, wallMs: START, leaseMs: MINUTE_MS, onDatabase: store === 'database' })
  const connect = store === 'records' ? recordStoreIn(world) : (id: string) => world.backend(id)
  const soon = async <T>(promise: Promise<T>): Promise<T> => {
    let isSettled = false
    promise.then(
      () => (isSettled = true),
      () => (isSettled = true),
    )
    // oxlint-disable-next-line no-unmodified-loop-condition -- the promise sets it while time passes
    for (let ms = 0; !isSettled && ms < MINUTE_MS; ms += 100) await world.pass(100)
    return world.settle(promise)
  }
  const job = { fails: true, hasFailed: false, begun: [] as string[] }
  let deploys = 0
  const start = () => {
    const backend = connect(`replica-${++deploys}`)
    const shop = createMandate({ name: 'shop', backend, timezone: 'UTC', logger: false })
    shop.every('charge', INTERVAL_MS, ({ tick, attempt }) => {
      job.begun.push(`${+tick} ${attempt}`)
      job.hasFailed = job.fails
      if (job.fails) throw new Error('the card service is down')
    })
    shop.cron('report', '0 3 29 2 *', () => undefined)
    shop.loop('relay', ({ signal }) => new Promise((resolve) => signal.addEventListener('abort', resolve)))
    return shop
  }

  const later = connect('later')
  const call = { signal: new AbortController().signal }
  const read = (name: string) => soon(later.memo!.read(name, call))
  const replace = async (name: string, change: (text: string | null) => string): Promise<void> => {
    const election = createElection({ name, backend: later, logger: false })
    const { token } = await soon(election.campaign())
    const from = await read(name)
    await soon(later.memo!.write(name, { from, to: change(from), token }, call))
    await soon(election.close())
  }
  // oxlint-disable-next-line no-unnecessary-type-parameters -- the caller says what is stored under the name
  const edit = <Stored>(name: string, change: (stored: Stored) => unknown): Promise<void> =>
    replace(name, (text) => {
      const stored = JSON.parse(text!) as Stored
      change(stored)
      return JSON.stringify(stored)
    })

  const findings = () => soon(new StoreReader(later).read({ name: 'shop' }))
  const fleet = {
    world,
    job,
    soon,
    read,
    replace,
    edit,
    shop: start(),
    async deploy(meanwhile?: () => Promise<void>): Promise<void> {
      await soon(fleet.shop.close())
      await meanwhile?.()
      fleet.shop = start()
      await world.pass(5000)
    },
    findings,
    problems: async () => (await findings()).problems.map(({ headline }) => headline),
  }
  onTestFinished(() => soon(Promise.all([fleet.shop.close(), later.close()])).then(() => undefined))
  await world.pass(5000)
  await soon(fleet.shop.trigger('report', { wait: true }))
  return fleet
}

describe.each(STORES)('on the store %s', (store) => {
  test.each(Array.from({ length: SEEDS }, (_, index) => index + 1))(
    'unknown data repeats no tick, hides no failure and is kept (seed %i)',
    async (seed) => {
      const fleet = await mixedFleet(store, seed)
      const { world, job, soon, edit } = fleet
      const pick = <T>(all: readonly T[]): T => all[Math.floor(world.random.next() * all.length)]!
      const kept: [name: string, word: string][] = []
      /** The outcomes that were added, with the number of rows that the history had got before each. */
      const rows: [word: string, before: number][] = []
      const rowCount = (): number => job.begun.length + rows.length

      const additions: readonly ((word: string) => Promise<unknown>)[] = [
        (word) =>
          edit<LaterRecord>(RECORD, (record) => {
            const tick = Math.floor(world.clock.wallMs())
            const run = { tick, outcome: word, replica: 'later', token: '1', attempt: 1 }
            record.trigger = { ...run, startedAt: tick, endedAt: tick, error: null }
            record.latest = 'trigger'
            record.history = [
              [tick, word, 'later', 1, tick, 0, null, 'trigger', null, null, 7],
              ...record.history,
            ]
            record.counts[word] = 1
            rows.push([word, rowCount()])
            kept.push([RECORD, `"${word}":1`])
          }),
        (word) =>
          edit<LaterRecord>(RECORD, (record) => {
            record.more = { ...record.more, [word]: [1, 2] }
            kept.push([RECORD, word])
          }),
        (word) =>
          edit<{ entries: object[] }>(CONTROLS, ({ entries }) => {
            entries.push({ type: word, job: pick(['charge', 'report', '']), ...pick([{}, { id: 1, at: 1 }]) })
            kept.push([CONTROLS, word])
          }),
        (word) =>
          edit<string[]>(LIST, (list) => {
            list.push(pick([`${word}\tmail`, `${word}\tmail\tshop.jobs.${word}.mail\tmore`]))
            kept.push([LIST, word])
          }),
      ]
      const actions: readonly (() => Promise<unknown>)[] = [
        () => world.pass(INTERVAL_MS),
        () => fleet.deploy(),
        () => soon(fleet.shop.trigger(pick(['charge', 'report']))),
        () => soon(fleet.shop.pause('charge').then(() => fleet.shop.resume('charge'))),
        () => soon(fleet.shop.cancel('report')),
        () => soon(fleet.shop.forget('report')).then(() => fleet.deploy()),
      ]

      for (let step = 1; step <= STEPS; step++) {
        job.fails = world.random.next() < 0.6
        await pick(additions)(`later${step}x`)
        await pick(actions)()
        await world.pass(10_000)

        expect(job.begun).toEqual([...new Set(job.begun)])
        expect(await fleet.problems()).toEqual(job.hasFailed ? ['charge failed'] : [])
        for (const [name, word] of kept) expect(await fleet.read(name)).toContain(word)
        const { history } = (await soon(fleet.shop.last('charge')))!
        const recent = rows.filter(([, before]) => rowCount() - before <= 10).map(([word]) => word)
        expect(history.map(({ outcome }) => outcome)).toEqual(expect.arrayContaining(recent))
      }
      expect(world.reported('DATA_CORRUPT')).toEqual([])
    },
  )

  test("a later release's mark of a loop is replaced, so that a clean stop raises no alarm", async () => {
    const fleet = await mixedFleet(store)
    await fleet.deploy(() => fleet.replace('shop.loop.relay', () => 'parked 12'))
    expect(await fleet.read('shop.loop.relay')).toBe('running')
  })
})

test('a tick with an unknown outcome is not repeated, and cannot be retried', async () => {
  const fleet = await mixedFleet('memory')
  await fleet.deploy(() =>
    fleet.edit<LaterRecord>(RECORD, (record) => (record.outcome = record.history[0]![1] = 'throttled')),
  )
  expect(fleet.job.begun).toHaveLength(1)
  expect(await fleet.soon(fleet.shop.last('charge'))).toMatchObject({
    outcome: 'throttled',
    lastSuccessAt: null,
  })
  await expect(fleet.soon(fleet.shop.retry('charge'))).rejects.toThrow("'throttled' of a later release")
})

test('the dashboard does not draw an unknown outcome as a success', async () => {
  const fleet = await mixedFleet('memory')
  await fleet.edit<LaterRecord>(RECORD, (record) => (record.outcome = record.history[0]![1] = 'throttled'))
  const findings = await fleet.findings()
  const overview = { ...findings, at: findings.readAt, staleMs: undefined, leaderships: [] }
  const { body } = dashboardPage(overview, { query: new URLSearchParams(), heading: '' })
  expect(body).toContain('<span class="badge quiet">throttled</span>')
  expect(body).toContain('<i class="ended" title="throttled')
})

test('a caller that waits for a trigger does not take an unknown outcome for a success', async () => {
  const fleet = await mixedFleet('memory')
  await fleet.soon(fleet.shop.unschedule('charge'))
  const waiting = fleet.shop.trigger('charge', { wait: true })
  waiting.catch(() => undefined)
  await fleet.world.pass(100)
  const { lastId: tick } = JSON.parse((await fleet.read(CONTROLS))!) as { lastId: number }
  await fleet.edit<LaterRecord>(RECORD, ({ history }) =>
    history.unshift([tick, 'throttled', 'later', 1, tick, 0, null, 'trigger']),
  )
  await fleet.edit<{ entries: object[] }>(CONTROLS, (controls) => (controls.entries = []))
  await expect(fleet.soon(waiting)).rejects.toMatchObject({ code: 'JOB_FAILED' })
})

test('an application whose members are all unknown is not taken for an unused name', async () => {
  const fleet = await mixedFleet('memory')
  await fleet.replace(LIST, () => JSON.stringify(['pool\tmail\tshop.jobs.pool.mail']))
  expect(await fleet.problems()).toEqual([])
})

test('unknown controls give way to a full memo', async () => {
  const fleet = await mixedFleet('memory')
  await fleet.replace(CONTROLS, () => {
    const entries = [{ type: 'snooze', job: 'report', why: 'x'.repeat(59_900) }]
    return JSON.stringify({ lastId: 0, entries })
  })
  await fleet.soon(fleet.shop.pause('charge'))
  expect(JSON.parse((await fleet.read(CONTROLS))!)).toMatchObject({
    entries: [{ type: 'pause' }],
  })
})

test.each<[string, (record: LaterRecord) => unknown]>([
  ['an outcome that is no text', ({ history }) => (history[0]![1] = 7)],
  ['a row without a tick', ({ history }) => (history[0]![0] = null)],
  ['a missing count', ({ counts }) => delete counts['failed']],
])('%s is still reported as damage', async (_, damage) => {
  const fleet = await mixedFleet('memory')
  await fleet.deploy(() => fleet.edit(RECORD, damage))
  expect(fleet.world.reported('DATA_CORRUPT')).toEqual([expect.objectContaining({ file: RECORD })])
})
