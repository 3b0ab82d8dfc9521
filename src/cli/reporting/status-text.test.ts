import { expect, test } from 'vitest'
import { overviewOf } from '../../../test/support/findings.ts'
import type { StoreContents } from '../../diagnosis/findings.ts'
import { emptyRecord, withEnd, withStart, type RunEnd } from '../../jobs/format/record.ts'
import { jobHealth } from '../../jobs/operations/health.ts'
import { listedRecordOf } from '../../jobs/operations/public-record.ts'
import { paletteFor } from '../terminal/colour.ts'
import type { JobReport } from '../../diagnosis/job-reports.ts'
import { statusText } from './status-text.ts'

const NOW_MS = 3_600_000

function job(name: string, end: Omit<RunEnd, 'endedAt'>): JobReport {
  const started = withStart(emptyRecord(name), { tick: 0, replica: 'web-1', token: '1', startedAt: 0 })
  const record = listedRecordOf({ ...withEnd(started, { ...end, endedAt: 0 }), nextTick: 24 * NOW_MS }, [])
  return { ...record, name: 'shop', isCommand: false, health: jobHealth(record, NOW_MS) }
}

function jobs(prefix: string, length: number, end: Omit<RunEnd, 'endedAt'>): JobReport[] {
  return Array.from({ length }, (_, n) => job(`${prefix}-${n}`, end))
}

function textOf(more: Partial<StoreContents>): string {
  const findings = overviewOf({ at: NOW_MS, name: 'shop', canList: true, ...more })
  const backend = {
    type: 'postgres',
    guarantee: 'linearizable',
    tokenSource: '',
    reachable: true,
    problem: null,
  } as const
  return statusText({ ...findings, backend }, paletteFor(1, { NO_COLOR: '1' }))
}

test('a few healthy jobs are listed, and many are counted', () => {
  expect(textOf({ jobs: jobs('digest', 20, { outcome: 'succeeded' }) })).toContain('digest-19')
  expect(textOf({ jobs: jobs('digest', 200, { outcome: 'succeeded' }) })).toBe(
    'backend: postgres, answers\nno problems\n\n200 jobs (200 fine): --json lists them',
  )
})

test('equal errors are described once, and hide no other', () => {
  const text = textOf({
    jobs: [
      ...jobs('digest', 200, { outcome: 'succeeded' }),
      ...jobs('sync', 25, { outcome: 'failed', error: '429' }),
      job('zones', { outcome: 'failed', error: 'no paper' }),
    ],
  })
  expect(text.match(/^(!|  The same).*/gm)).toEqual([
    "! Job 'sync-0' failed 60 min ago on web-1: 429",
    "  The same goes for 24 more jobs: 'sync-1', 'sync-2', 'sync-3', 'sync-4', 'sync-5', …",
    "! Job 'zones' failed 60 min ago on web-1: no paper",
  ])
  expect(text).toContain('216 more jobs (16 failing, 200 fine): --json lists them')
  expect(text.split('\n').length).toBeLessThan(30)
})

test('jobs with the same error are kept apart if only some will be retried', () => {
  const failed = { outcome: 'failed', error: '429' } as const
  const retried = [1, 60].map((seconds) =>
    job(`in-${seconds}`, { ...failed, retryAt: NOW_MS + 1000 * seconds }),
  )
  expect(textOf({ jobs: [...retried, job('given-up', failed)] }).match(/^! Job '.*?'/gm)).toEqual([
    "! Job 'in-1'",
    "! Job 'given-up'",
  ])
})

test.each<[string, Partial<JobReport>, string | undefined, RegExp]>([
  ['has failed', {}, 'retry', /Fix the cause.* starts from its beginning/],
  ['has failed at its last date', { nextTick: null, scheduleEnded: true }, 'retry', /keeps its tick/],
  ['was interrupted', { outcome: 'interrupted' }, 'retry', /half done.* starts from its beginning/],
  ['was abandoned', { stopReason: 'abandoned' }, 'retry', /kill the process of web-1 before you retry/],
  ['never began', { outcome: 'missed', attempt: 0 }, 'trigger', /not the missed one/],
  ['belongs to another scheduler', { nextTick: null }, 'show', /Its scheduler/],
  ['will be retried', { retryAt: NOW_MS + 20_000 }, undefined, /retried in 20 s/],
  ['will repeat', { outcome: 'interrupted', willRepeat: true }, undefined, /repeats by itself/],
])('the advice for a run that %s is safe to follow', (_, facts, verb, advice) => {
  const record = { ...job('charge', { outcome: 'failed' }), ...facts }
  const text = textOf({ jobs: [{ ...record, health: jobHealth(record, NOW_MS) }] })
  expect(text).toMatch(advice)
  expect(/mandate job (\w+)/.exec(text)?.[1]).toBe(verb)
})

test('a full list is a problem, although every listed job is fine', () => {
  const fullLists = [{ name: 'shop', omitted: 'digest-9' }]
  expect(textOf({ jobs: jobs('digest', 3, { outcome: 'succeeded' }), fullLists })).toMatch(
    /^! The list of the jobs of 'shop' has overflowed.*'digest-9'$/m,
  )
})
