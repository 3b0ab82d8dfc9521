/** A notice is only a hint, because a login that may only read the store can send one. */
import { expect, test } from 'vitest'
import { sealNotice } from '../../src/backends/database/memo-notice.ts'
import { memoName } from '../../src/backends/database/row-names.ts'
import { isMandateError } from '../../src/errors.ts'
import { controlsElection, jobElection } from '../../src/jobs/format/names.ts'
import type { StoredJob } from '../../src/jobs/format/record.ts'
import { createJobs } from '../../src/jobs/index.ts'
import type { Notice } from '../../src/jobs/format/notice.ts'
import { scene } from '../support/database/scene.ts'
import { HOUR_MS, MINUTE_MS } from './replicas.ts'

const [RECORD, CONTROLS] = [jobElection('shop', 'report'), controlsElection('shop')]

/** Three replicas that run a job each minute, half a minute before `tick`. */
async function fleet() {
  const { clock, server, start, within } = scene()
  const ticks: number[] = []
  const join = (id: string) => {
    const process = start(id, 10_000)
    const jobs = createJobs({ name: 'shop', backend: process.backend, timezone: 'UTC' })
    jobs.cron('report', '* * * * *', ({ tick }) => void ticks.push(+tick))
    return { id, process, jobs }
  }
  const replicas = ['a', 'b', 'c'].map(join)
  const tick = (Math.floor(clock.wallMs() / MINUTE_MS) + 3) * MINUTE_MS
  const passUntil = (atMs: number): Promise<void> => clock.advanceAsync(atMs - clock.wallMs())
  await passUntil(tick - 30_000)
  ticks.length = 0

  const forge = (election: string, content: object): void => {
    const name = memoName(election)
    const fleet = [...server.sessions.values()].map(({ id }) => id).toSorted()[0]!
    server.announce(
      '-',
      sealNotice(JSON.stringify(content), { scope: server.store.get('scope')!, fleet, name }),
      name,
    )
  }
  const forgeRun = (taken: number, state: Notice['state'] = 'over'): void =>
    forge(RECORD, { tick: taken, trigger: null, state, isKept: true, lastSuccessAt: taken } satisfies Notice)
  const stored = (election: string): string | null => server.read(memoName(election)).metadata
  const close = () => within(MINUTE_MS, Promise.all(replicas.map(({ jobs }) => jobs.close())))
  return { server, within, replicas, join, tick, ticks, passUntil, forge, forgeRun, stored, close }
}

test.each([
  ['the next tick', 0],
  ['a tick next year', 365 * 24 * HOUR_MS],
])('a notice about %s holds nothing back', async (_, aheadMs) => {
  const { tick, ticks, passUntil, forgeRun, close } = await fleet()
  forgeRun(tick + aheadMs)
  await passUntil(tick + MINUTE_MS + 1000)
  expect(ticks).toEqual([tick, tick + MINUTE_MS])
  await close()
})

test('a false notice at the time of a tick costs only that tick, which is recorded as missed', async () => {
  const { tick, ticks, passUntil, forgeRun, stored, close } = await fleet()
  await passUntil(tick - 100)
  const before = stored(RECORD)
  forgeRun(tick)
  await passUntil(tick + 30_000)
  expect(stored(RECORD)).toBe(before)
  await passUntil(tick + MINUTE_MS + 1000)
  expect(ticks).toEqual([tick + MINUTE_MS])
  expect(JSON.parse(stored(RECORD)!)).toMatchObject({ previousTick: tick - MINUTE_MS, counts: { missed: 1 } })
  await close()
})

test('a notice cannot pause a job', async () => {
  const { tick, ticks, passUntil, forge, stored, close } = await fleet()
  forge(CONTROLS, { entries: [{ type: 'pause', job: 'report', from: tick - 30_000 }] })
  await passUntil(tick + 1000)
  expect([ticks, stored(CONTROLS)]).toEqual([[tick], null])
  await close()
})

test.each(['nobody', 'a new replica after the record is back', 'a new replica at once'])(
  'after a loss of data, ticks that were only announced are not missed or repeated if %s joins',
  async (who) => {
    const { server, within, replicas, join, tick, ticks, passUntil, stored, close } = await fleet()
    await passUntil(tick + 5 * MINUTE_MS + 1000)
    // Only the runner has a current copy of the record.
    const { replica } = JSON.parse(stored(RECORD)!) as StoredJob
    await within(1000, replicas.find(({ id }) => id === replica)!.jobs.close())
    server.wipe()
    if (who.endsWith('at once')) replicas.push(join('d'))
    await passUntil(tick + 5 * MINUTE_MS + 40_000)
    if (who.endsWith('is back')) replicas.push(join('d'))
    const { nextTick } = JSON.parse(stored(RECORD)!) as StoredJob
    await passUntil(tick + 7 * MINUTE_MS + 1000)
    expect(ticks).toEqual(Array.from({ length: 8 }, (_, minute) => tick + minute * MINUTE_MS))
    // An earlier one would make the job look overdue.
    expect(nextTick).toBe(tick + 6 * MINUTE_MS)
    const reports = replicas.flatMap(({ process }) => process.reports)
    expect(reports.filter(({ error }) => isMandateError(error, 'JOB_MISSED'))).toEqual([])
    await close()
  },
)

test('after a restore from a backup, ticks that were only announced are not reported as missed', async () => {
  const { server, within, replicas, tick, passUntil, stored, close } = await fleet()
  await passUntil(tick + 5 * MINUTE_MS + 1000)
  const { replica } = JSON.parse(stored(RECORD)!) as StoredJob
  await within(1000, replicas.find(({ id }) => id === replica)!.jobs.close())
  // The backup is newer than the other replicas' copies, so only the end of their sessions shows the loss.
  server.restore(2.5 * MINUTE_MS)
  await passUntil(tick + 7 * MINUTE_MS + 1000)
  expect(JSON.parse(stored(RECORD)!)).toMatchObject({ tick: tick + 7 * MINUTE_MS, counts: { missed: 0 } })
  await close()
})
