import { expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { Announcements } from './announcing.ts'
import { lockFormats } from './lock-format.ts'

/** Counts the events that a leadership causes. The client cannot connect, so each event fails and is reported. */
async function announced(play: (leadership: AbortController, lead: () => void) => void): Promise<number> {
  const clock = manualClock()
  let events = 0
  const access = {
    server: 'http://127.0.0.1:1',
    namespace: 'jobs',
    authorities: () => undefined,
    skipVerification: false,
    credentials: () => Promise.reject(new Error('not allowed to ask')),
  }
  const env = { clock, random: seededRandom(1), report: () => void events++ }
  const locks = { namespace: 'jobs', format: lockFormats.lease }
  const announcements = new Announcements(access, env, locks, { leaderLabel: undefined, events: true })
  const leadership = new AbortController()
  play(leadership, () => announcements.lead({ candidateId: 'a', lease: 'billing' }, '', leadership.signal))
  for (let turn = 0; turn < 20; turn++) await clock.advanceAsync(0)
  leadership.abort()
  for (let turn = 0; turn < 20; turn++) await clock.advanceAsync(0)
  await announcements.close()
  return events
}

it('announces the beginning and the end of a leadership, even if the requests fail', async () => {
  expect(await announced((_leadership, lead) => lead())).toBe(2)
})

it('announces nothing if the election was not won, or was left at once', async () => {
  expect(await announced(() => undefined)).toBe(0)
  expect(
    await announced((leadership, lead) => {
      lead()
      leadership.abort()
    }),
  ).toBe(0)
})
