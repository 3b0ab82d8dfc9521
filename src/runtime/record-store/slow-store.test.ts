/** A slow store, with the default lease durations of Kubernetes: a deadline of 10 s and attempts of 3.3 s. */
import { expect, it } from 'vitest'
import { fakeLeaseServer, type FakeRequest } from '../../../test/support/fake-lease-store.ts'
import { recordSession } from '../../../test/support/record-session.ts'
import { intervalsOf } from '../../lease/durations.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'

const durations = intervalsOf({ leaseMs: 15_000, renewDeadlineMs: 10_000, retryMs: 2000 })
const timing = { leaseMs: durations.leaseMs, maxClockDrift: 0.001, tickMs: 1 }

function world() {
  const clock = manualClock()
  const server = fakeLeaseServer(clock)
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const session = recordSession(server.connect('a'), env, { candidateId: 'a' }, { timing, ...durations })
  const heard: string[] = []
  /** Campaigns, and does so again after each loss. */
  const campaign = (): void => {
    session.enter(
      { election: 'billing', exclusivity: 'time', priority: 0, metadata: {} },
      {
        waiting: () => undefined,
        won: () => void heard.push('won'),
        renewed: () => undefined,
        ended: () => {
          heard.push('lost')
          clock.setTimer(100, campaign)
        },
      },
    )
  }
  const delay = (toClientMs: number, kinds: readonly FakeRequest['kind'][] = ['write']): void => {
    server.fate = ({ kind }) => (kinds.includes(kind) ? { toClientMs } : {})
  }
  const run = (ms: number) => clock.advanceAsync(ms)
  return { server, session, heard, campaign, delay, run }
}

it.each([
  { ms: 4000, kinds: ['write'] },
  { ms: 4800, kinds: ['write'] },
  { ms: 4000, kinds: ['read', 'write'] },
] as const)('a candidate is elected and stays while $kinds take $ms ms', async ({ ms, kinds }) => {
  const { heard, campaign, delay, run } = world()
  delay(ms, kinds)
  campaign()
  await run(120_000)
  expect(heard).toEqual(['won'])
})

it('a leader that a sudden slowdown has deposed is elected again, and stays', async () => {
  const { heard, campaign, delay, run } = world()
  campaign()
  await run(5000)
  delay(4000)
  await run(25_000)
  expect(heard).toEqual(['won', 'lost', 'won'])
  await run(60_000)
  expect(heard).toHaveLength(3)
})

it('a leader outlasts a gradual slowdown', async () => {
  const { heard, campaign, delay, run } = world()
  campaign()
  for (const ms of [0, 3000, 4000, 4800]) {
    delay(ms)
    await run(30_000)
  }
  expect(heard).toEqual(['won'])
})

it('a request that hangs is repeated in time, also once a slow store has recovered', async () => {
  const { server, heard, campaign, delay, run } = world()
  delay(4000)
  campaign()
  await run(30_000)
  for (let round = 0; round < 3; round++) {
    delay(0)
    await run(10_000)
    // The repetition takes 3 s, so it only fits if the first attempt is given up after a third of the deadline.
    server.fate = () => (delay(3000), { lost: 'request' })
    await run(12_000)
  }
  expect(heard).toEqual(['won'])
})

it('an observer sees the leader while reads take 4 s', async () => {
  const { session, heard, campaign, delay, run } = world()
  campaign()
  await run(1000)
  delay(4000, ['read'])
  const ignore = (): void => undefined
  session.observe('billing', { led: ({ id }) => void heard.push(id), vacant: ignore, unknown: ignore })
  await run(30_000)
  expect(heard).toEqual(['won', 'a'])
})
