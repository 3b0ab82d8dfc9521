/** What a replica announces with each write of a job's record. It is just enough for the others to stay silent. */
import { fieldsOf, jsonIn } from '../../clients/foreign-data.ts'
import { accountedTick, hasBegun, isTimeOrNull, openKind, readRow, RUN_KINDS, runIn } from './record.ts'
import type { RunKind, StoredJob } from './record.ts'

export interface Notice {
  /** The latest tick and the latest trigger, if they are taken. */
  readonly tick: number | null
  readonly trigger: number | null
  /** An `unfinished` run has ended, but may be retried or repeated. */
  readonly state: 'running' | 'unfinished' | 'over'
  /** Which of the two is running. */
  readonly open?: RunKind | undefined
  /** Whether the job is quick, and stays with its last runner. */
  readonly isKept: boolean
  readonly lastSuccessAt: number | null
}

/** Most runs are over within this time, and need no standby. */
export const QUICK_MS = 1000

export function noticeOf(record: StoredJob): Notice {
  const tick = accountedTick(record)
  const open = openKind(record)
  const { outcome, retryAt } = runIn(record, record.latest ?? 'tick')
  const isUnfinished = outcome === 'interrupted' || retryAt !== undefined
  return {
    tick: tick !== null && isTickTaken(tick, record) ? tick : null,
    trigger: runIn(record, 'trigger').tick,
    state: open !== undefined ? 'running' : isUnfinished ? 'unfinished' : 'over',
    open,
    isKept: quickRunnerOf(record) !== null,
    lastSuccessAt: record.lastSuccessAt,
  }
}

export function parseNotice(text: string): Notice | undefined {
  const fields = fieldsOf(jsonIn(text))
  const { tick, trigger, open = 'tick', lastSuccessAt, isKept } = fields
  const isNotice =
    [tick, trigger, lastSuccessAt].every(isTimeOrNull) &&
    RUN_KINDS.includes(open as RunKind) &&
    typeof isKept === 'boolean'
  return isNotice ? (fields as unknown as Notice) : undefined
}

export function isTickTaken(tick: number, record: StoredJob): boolean {
  return hasBegun(tick, record) || tick === record.pausedTick
}

/** The replica of the latest run, if the last one that has ended was a quick success. */
export function quickRunnerOf(record: StoredJob): string | null {
  const last = record.history?.map(readRow)[0]
  const isQuick = last?.outcome === 'succeeded' && (last.durationMs ?? Infinity) < QUICK_MS
  return isQuick ? runIn(record, record.latest ?? 'tick').replica : null
}
