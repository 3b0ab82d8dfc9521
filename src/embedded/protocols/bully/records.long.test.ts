import { expect, test } from 'vitest'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { createClassic } from './classic/state.ts'
import type { ClassicRecord } from './classic/types.ts'
import { createBully } from './create.ts'
import { neededClassicRecords, neededRecords } from './records.ts'
import { SmallWorld } from '../../../../test/support/bully/small-world.ts'
import type { BullyRecord } from './types.ts'

const options = {
  self: 'a',
  incarnation: 9,
  heartbeatMs: 50,
  rankStepMs: 10,
  bounds: { maxClockDrift: 0.001, tickMs: 1 },
}

/** The promises of a restarted voter, and the leases of the sessions that its votes name. */
function restarted(records: readonly BullyRecord[]) {
  const { elections, voter, reopened } = createBully({ ...options, voters: ['a'], startedAt: 0 }, records)
  const leases = [...elections.values()]
    .flatMap(({ vote }) => (vote === null ? [] : [vote.ballot, ...vote.past]))
    .map(({ stand }) => [stand.of.session, voter.sessions.get(stand.of.session)?.leaseMs] as const)
  return { elections, withdrawn: voter.withdrawn, reopened, leases: new Map(leases) }
}

/** The disks of three peers after random resignations, crashes, pauses and new session epochs. */
function randomDisks(seed: number): (readonly BullyRecord[])[] {
  const random = seededRandom(seed)
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.next() * items.length)]!
  const world = new SmallWorld({ peers: 3, exclusivity: seed % 2 === 0 ? 'time' : 'token' })
  const names = ['x', 'y', 'z']
  const actions: ((id: string) => void)[] = [
    (id) => world.leave(id, pick(names)),
    (id) => world.pause(id, 2 * world.leaseMs),
    (id) => world.open(id, { ...world.peer(id).facts, epoch: world.peer(id).facts.epoch + 1 }),
    (id) => {
      world.crash(id)
      world.run(10)
      world.start(id)
    },
  ]
  for (let round = 0; round < 40; round++) {
    for (const id of world.ids) world.campaign(id, pick(names))
    world.run(random.next() * 2 * world.leaseMs)
    pick(actions)(pick(world.ids))
  }
  return world.ids.map((id) => world.peer(id).disk)
}

test('a voter restarts from a compacted log as from the whole log, wherever it was compacted', () => {
  const dropped = new Set<string>()
  for (let seed = 1; seed <= 6; seed++) {
    for (const disk of randomDisks(seed)) {
      let compacted: BullyRecord[] = []
      for (let from = 0; from < disk.length; from += 25) {
        compacted = [...neededRecords(compacted), ...disk.slice(from, from + 25)]
        expect(restarted(compacted), `seed ${seed}`).toEqual(restarted(disk.slice(0, from + 25)))
      }
      for (const record of disk) if (!compacted.includes(record)) dropped.add(record.type)
    }
  }
  expect(dropped).toEqual(new Set(['vote', 'withdrawal', 'reopened']))
})

test('the highest withdrawal and reopening of each session stay, in whatever order they were written', () => {
  const of = (type: 'withdrawal' | 'reopened', session: string, epoch: number): BullyRecord => ({
    type,
    withdrawal: { session, epoch },
  })
  const needed = [of('withdrawal', 's', 2), of('reopened', 's', 3), of('withdrawal', 't', 1)]
  expect(neededRecords([of('withdrawal', 's', 1), ...needed, of('reopened', 's', 2)])).toEqual(needed)
})

test('a classic peer restarts from a compacted log with the highest epoch of each election', () => {
  const electionsOf = (records: readonly ClassicRecord[]) =>
    createClassic({ ...options, peers: ['a'], leaseMs: 300 }, records).elections
  const records = Array.from({ length: 100 }, (_, epoch) => ({ election: `job-${epoch % 3}`, epoch }))
  expect(neededClassicRecords(records)).toHaveLength(3)
  expect(electionsOf(neededClassicRecords(records))).toEqual(electionsOf(records))
})
