import { expect, it } from 'vitest'
import { resolveTiming } from '../../../lease/timing.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { RaftRunner } from './raft-runner.ts'

it.each([
  ['campaigns at once', { name: 'follower', leader: null }, ['timer']],
  ['waits for votes that take longer than a heartbeat', { name: 'candidate', votes: new Map() }, []],
])('the founder of a cluster %s', (_, role, expected) => {
  const options = {
    self: 'a',
    timing: resolveTiming('default'),
    clock: manualClock(),
    random: seededRandom(1),
  }
  const host = { founder: 'a', contacts: { isUp: () => true } }
  const runner = new RaftRunner(
    options as never,
    { hardState: { term: 1, votedFor: 'a' }, entries: [] },
    { host, machine: { appliedIndex: 0 }, voters: ['a', 'b', 'c'], tuning: null } as never,
    {} as never,
  )
  Object.assign(runner.raft.role, role)
  const fed: string[] = []
  runner.feed = ({ type }) => void fed.push(type)
  runner.campaignAsFounder()
  expect(fed).toEqual(expected)
})
