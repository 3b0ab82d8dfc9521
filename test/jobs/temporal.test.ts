import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { nextTick, type Interval, type JobRun } from '../../src/jobs/index.ts'
import { testCluster } from '../../src/testing/index.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld } from './replicas.ts'

type Instant = { readonly epochMilliseconds: number }

/** The project compiles without Temporal's types, so that the library cannot come to depend on it. */
declare const Temporal: {
  Duration: { from(fields: Record<string, number>): Interval }
  Instant: { fromEpochMilliseconds(ms: number): Instant & { toZonedDateTimeISO(zone: string): Instant } }
  PlainDate: { from(text: string): unknown }
}

const refusalOf = (option: string) =>
  expect.objectContaining({ code: 'INVALID_OPTIONS', details: expect.objectContaining({ option }) })

async function gapsOf(interval: Interval): Promise<number[]> {
  const world = testWorld({ leaseMs: 10 * MINUTE_MS })
  const replica = replicaOf(world)
  replica.jobs.every('sync', interval, replica.work())
  await world.pass(3 * HOUR_MS)
  return [...new Set(world.runs.slice(2).map(({ tick }, at) => tick - world.runs[at + 1]!.tick))]
}

const replicaOf = (world = testWorld()) => world.start('a', { timezone: 'Europe/London' })

test('every() takes a text', async () => {
  expect(await gapsOf('45m')).toEqual([45 * MINUTE_MS])
  for (const interval of ['45', '500ms', '0 3 * * *', '', {} as never, null as never])
    expect(() => replicaOf().jobs.every('sync', interval, () => {})).toThrow(refusalOf('interval'))
})

test('zonedTick says clearly that Temporal is missing, and harms no work that does not read it', async () => {
  vi.stubGlobal('Temporal', undefined)
  onTestFinished(() => void vi.unstubAllGlobals())
  const world = testWorld()
  const { jobs } = replicaOf(world)
  expect(
    await world.settle(
      jobs.run('copy', START, (run) => ({ ...run }).attempt),
      1000,
    ),
  ).toBe(1)
  await expect(
    world.settle(
      jobs.run('read', START, (run) => run.zonedTick),
      1000,
    ),
  ).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    details: { feature: 'Temporal' },
  })
})

describe.runIf('Temporal' in globalThis)('with Temporal', () => {
  test('every() takes a Duration of a fixed length', async () => {
    expect(await gapsOf(Temporal.Duration.from({ minutes: 45 }))).toEqual([45 * MINUTE_MS])
    for (const interval of [{ months: 1 }, { weeks: 1 }, { minutes: -5 }])
      expect(() => replicaOf().jobs.every('sync', Temporal.Duration.from(interval), () => {})).toThrow(
        refusalOf('interval'),
      )
  })

  test('an Instant and a ZonedDateTime are times', async () => {
    const instant = Temporal.Instant.fromEpochMilliseconds(START)
    for (const time of [instant, instant.toZonedDateTimeISO('Asia/Kathmandu')]) {
      const world = testWorld()
      expect(
        await world.settle(
          replicaOf(world).jobs.run('report', time, ({ tick }) => +tick),
          1000,
        ),
      ).toBe(START)
      expect(nextTick('0 3 * * *', { timezone: 'UTC', after: time })).toEqual(new Date(START + 3 * HOUR_MS))
      expect(testCluster({ now: time }).clock.wallMs()).toBe(START)
    }
  })

  test('a plain date is refused, because it names no moment', async () => {
    const date = Temporal.PlainDate.from('2027-01-01') as never
    await expect(replicaOf().jobs.run('report', date, () => {})).rejects.toThrow(refusalOf('tick'))
    expect(() => nextTick('0 3 * * *', { timezone: 'UTC', after: date })).toThrow(refusalOf('after'))
    expect(() => testCluster({ now: date })).toThrow(refusalOf('now'))
  })

  test("zonedTick has each local day once across a change of the clocks, in the job's own zone", async () => {
    const world = testWorld({ wallMs: Date.UTC(2027, 2, 27, 12), leaseMs: HOUR_MS })
    const { jobs } = replicaOf(world)
    const days: string[] = []
    const note = (run: JobRun): void => {
      run.tick.setTime(0)
      days.push(`${run.zonedTick.toPlainDate().toString()} ${run.zonedTick.timeZoneId}`)
    }
    jobs.cron('london', '30 0 * * *', note)
    jobs.cron('auckland', '0 9 29 3 *', note, { timezone: 'Pacific/Auckland' })
    await world.pass(48 * HOUR_MS)
    expect(days).toEqual([
      '2027-03-28 Europe/London',
      '2027-03-29 Pacific/Auckland',
      '2027-03-29 Europe/London',
    ])
  })
})
