import { expect, it } from 'vitest'
import { readPlace } from '../../election/reports/report-places.ts'
import { createElection } from '../../index.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { defineRecordStore } from './define-record-store.ts'

/** Leads 'billing' with work that fails three times and then runs. `keyOf` says where the store keeps a name. */
function failingThrice(keyOf: (name: string) => string, records = new Map<string, string>()) {
  const clock = manualClock()
  const [written, complaints]: [string[], unknown[]] = [[], []]
  const backend = defineRecordStore<string>(
    {
      scope: 'memory',
      read: async (name) => {
        const text = records.get(keyOf(name))
        return text === undefined ? null : { text, version: text }
      },
      write: async (name, text, expected) => {
        if ((records.get(keyOf(name)) ?? null) !== expected) return null
        written.push(name)
        records.set(keyOf(name), text)
        return text
      },
    },
    { clock, onBackgroundFailure: (failure) => complaints.push(failure) },
  )
  const logger = { info: () => undefined, warn: (line: string) => void complaints.push(line) }
  const election = createElection({ name: 'billing', backend, logger })
  let starts = 0
  void election.lead(({ lost }) => (++starts <= 3 ? Promise.reject(new Error('no table')) : lost), {
    onError: () => 'retry',
  })
  const close = () => Promise.all([election.close().then(() => backend.close()), clock.advanceAsync(10_000)])
  return { clock, backend, written, complaints, close, starts: () => starts }
}

it('a store with one record for every name keeps its leader after failures, and logs nothing', async () => {
  const { clock, written, complaints, starts, close } = failingThrice(() => 'only')
  await clock.advanceAsync(90_000)
  expect(starts()).toBe(4)
  expect(new Set(written)).toEqual(new Set(['billing']))
  expect(complaints).toEqual([])
  await close()
})

it('a store with one record is recognized although somebody writes between the reads', async () => {
  const records = new Map<string, string>()
  let renewals = 0
  const renewing = (name: string): string => {
    const record = JSON.parse(records.get('only') ?? '{}') as object
    if (name !== 'billing') records.set('only', JSON.stringify({ ...record, write: `${++renewals}` }))
    return 'only'
  }
  const { clock, written, close } = failingThrice(renewing, records)
  await clock.advanceAsync(30_000)
  expect(renewals).toBeGreaterThan(0)
  expect(new Set(written)).toEqual(new Set(['billing']))
  await close()
})

it('a store with a record for each name gets the report, also over that of an earlier one', async () => {
  const records = new Map<string, string>()
  for (let round = 0; round < 2; round++) {
    const { clock, backend, close } = failingThrice((name) => name, records)
    await clock.advanceAsync(30_000)
    const reading = readPlace(backend, 'billing.failure-report', new AbortController().signal)
    await clock.advanceAsync(100)
    expect((await reading)?.failures[0]).toMatchObject({ error: 'no table' })
    await close()
  }
})
