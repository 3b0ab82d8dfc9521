import { expect, it } from 'vitest'
import { begin, readTicks, tickState, writeTicks, type Begun } from './ticks.ts'

const HOUR_MS = 3_600_000
const START_MS = Date.UTC(2026, 0, 1)

/**
 * Asks for the latest tick every 20 minutes, as a plain timer does. Returns the ticks that were begun, in hours since
 * the start.
 */
function ticksOf(everyHours: number, clockAheadHours: (hour: number) => number, hours: number): number[] {
  let text: string | null = null
  let dueMs = 0
  const begun: number[] = []
  for (let atMs = 0; atMs < hours * HOUR_MS; atMs += HOUR_MS / 3) {
    const wallMs = START_MS + atMs + clockAheadHours(atMs / HOUR_MS) * HOUR_MS
    const tick = wallMs - ((wallMs - START_MS) % (everyHours * HOUR_MS))
    const ticks = readTicks(text)
    if (tickState(ticks, 'report', tick, { wallMs, token: undefined, repeats: false }) !== 'due') continue
    const report = begin(ticks['report'], { tick, token: '1', elapsedMs: atMs - dueMs })
    text = writeTicks({ ...ticks, report }, 1000)
    dueMs = atMs - (wallMs - tick)
    begun.push((tick - START_MS) / HOUR_MS)
  }
  return begun
}

it.each([1, 2, 24, 168])(
  'begins each tick of a job due every %i hours once, even if the clock is ahead for a while',
  (every) => {
    const planned = ticksOf(every, () => 0, 300)
    for (const ahead of [3, 30, 200])
      for (const [from, until] of [
        [0, 1],
        [0, 40],
        [31, 32],
        [31, 90],
      ] as const) {
        const ticks = ticksOf(every, (hour) => (hour >= from && hour < until ? ahead : 0), 300)
        expect(ticks, `${ahead} hours ahead from ${from} to ${until}`).toEqual([...new Set(ticks)])
        // The clock skips some of these hours. After the last one, the job may pause for an hour.
        const isSkipped = (hour: number) => hour > from - every && hour <= Math.min(until, from + ahead) + 1
        expect(planned.filter((hour) => !ticks.includes(hour) && !isSkipped(hour))).toEqual([])
      }
  },
)

it('does not repeat a tick that has ended, even if it is hours ahead', () => {
  const tick = START_MS + 8 * HOUR_MS
  const ticks = { report: { tick, token: '1', isDone: true } } as const
  expect(tickState(ticks, 'report', tick, { wallMs: START_MS, token: '2', repeats: true })).toBe('over')
})

it('may repeat an interrupted tick, even if it is hours ahead', () => {
  const tick = START_MS + 8 * HOUR_MS
  const now = { wallMs: START_MS, token: '2', repeats: true }
  expect(tickState({ report: { tick, token: '1' } }, 'report', tick, now)).toBe('interruptible')
})

it.each([1, 2, 3])('remembers all daily ticks if the leader changes every %i days', (days) => {
  const hours = [0, 24, 48, 71, 95, 119, 143, 167]
  const planned = hours.map((hour) => START_MS + hour * HOUR_MS)
  let report: Begun | undefined
  for (const [day, tick] of planned.entries()) {
    report = begin(report, { tick, token: '1', elapsedMs: day % days === 0 ? 0 : 24 * HOUR_MS })
    for (const wallMs of planned.slice(0, day))
      expect(tickState({ report }, 'report', wallMs, { wallMs, token: '2', repeats: false })).toBe('over')
  }
})

it.each([
  ['a pause and a jump', [0, 1, 65, 66, 130], 0],
  ['two jumps of a year', [0, 1, 8761, 17_521], 0],
  ['two jumps under one leader', [0, 1, 73, 145], HOUR_MS],
])('does not mistake %s for the period of an hourly job', (_, hours, elapsedMs) => {
  let report!: Begun
  for (const hour of hours) report = begin(report, { tick: START_MS + hour * HOUR_MS, token: '1', elapsedMs })
  const wallMs = START_MS + 68 * HOUR_MS
  expect(tickState({ report }, 'report', wallMs, { wallMs, token: '2', repeats: false })).toBe('due')
})
