import { describe, expect, it } from 'vitest'
import { ClassicWorld } from '../../../../test/support/bully/classic-world.ts'
import { ROUNDS_MAX } from './pacing.ts'
import { SmallWorld } from '../../../../test/support/bully/small-world.ts'

const names = Array.from({ length: 3 * ROUNDS_MAX }, (_, index) => `e${index}`)

describe.each([
  { kind: 'with a quorum', World: SmallWorld, request: 'ask' },
  { kind: 'without a quorum', World: ClassicWorld, request: 'election' },
])('hundreds of elections at once, $kind', ({ World, request }) => {
  function campaigning() {
    const world = new World({ peers: 3 })
    world.run(400)
    for (const name of names) world.campaign('p03', name)
    const leaders = (): string[] => [...new Set(names.map((name) => world.leaders(name).join()))]
    return { world, leaders }
  }

  it('begin a hundred at a time, and are all won', () => {
    const { world, leaders } = campaigning()
    expect(world.counts.get(request)).toBe(2 * ROUNDS_MAX)
    world.run(200)
    expect(leaders()).toEqual(['p03'])
  })

  it('all pass to the next candidate by rank', () => {
    const { world, leaders } = campaigning()
    world.run(200)
    for (const id of ['p01', 'p02']) for (const name of names) world.campaign(id, name)
    world.run(200)
    world.crash('p03')
    world.run(800)
    expect(leaders()).toEqual(['p02'])
  })

  it('still proceed when candidates ahead of them in the queue have left', () => {
    const { world } = campaigning()
    for (const name of names.slice(0, -1).toReversed()) world.leave('p03', name)
    world.run(200)
    expect(world.leaders(names.at(-1)!)).toEqual(['p03'])
  })
})

it.each([2, 3])(
  'in classic bully, one silent peer of %i does not delay every batch of a hundred',
  (peers) => {
    const world = new ClassicWorld({ peers, heartbeatMs: 100, leaseMs: 1000 })
    const many = Array.from({ length: 8 * ROUNDS_MAX }, (_, index) => `e${index}`)
    const ids = world.ids.toReversed()
    for (const id of ids) {
      world.run(1000)
      for (const name of many) world.campaign(id, name)
    }
    world.run(1000)
    world.crash(ids[0]!, false)
    world.run(1700)
    expect(new Set(many.map((name) => world.leaders(name).join()))).toEqual(new Set([ids[1]]))
  },
)

it('classic bully does not resend all leaderships for every change after a lost one', () => {
  const world = new ClassicWorld({ peers: 2 })
  world.run(400)
  for (const name of names) world.campaign('p02', name)
  world.run(400)
  world.counts.clear()
  world.cut('p02', 'p01')
  world.leave('p02', 'e0')
  world.run(20)
  world.heal()
  for (const name of names.slice(1, 50)) world.leave('p02', name)
  world.run(400)
  expect(world.followed('p01', 'e0')).toBeNull()
  expect(world.counts.get('reigns')).toBe(names.length - 50)
})
