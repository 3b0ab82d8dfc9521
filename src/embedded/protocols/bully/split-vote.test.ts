import { describe, expect, it } from 'vitest'
import { SmallWorld } from '../../../../test/support/bully/small-world.ts'

/** The two highest peers ask for votes in the same epoch, because the better one enters just too late to be noticed. */
function splitVote(world: SmallWorld): void {
  const [worse = '', better = ''] = world.ids.slice(-2)
  // Its answer to the worse candidate is still in flight when it starts to campaign.
  world.peer(better).slowMs = 2
  world.campaign(worse, 'e')
  world.run(1.5)
  world.peer(better).slowMs = 0
  world.campaign(better, 'e')
}

describe('a split vote', () => {
  it.each([
    { peers: 3, down: ['p01'], evidence: true },
    { peers: 3, down: ['p01'], evidence: false },
    { peers: 6, down: ['p01', 'p02'], evidence: true },
    { peers: 6, down: ['p01', 'p02'], evidence: false },
  ])('does not wait for voters that are down: %j', ({ peers, down, evidence }) => {
    const world = new SmallWorld({ peers })
    world.run(20)
    for (const id of down) world.crash(id, evidence)
    world.run(evidence ? 60 : 1_000)
    splitVote(world)
    world.run(world.heartbeatMs)
    expect(world.leaders('e')).toEqual([world.ids.at(-1)])
    // Nobody won the first epoch, so the vote really was split.
    expect(world.wins).toMatchObject([{ epoch: 2 }])
  })

  it('waits for a slow voter that can still decide it', () => {
    const world = new SmallWorld({ peers: 3 })
    world.run(1_000)
    world.peer('p01').slowMs = 30
    splitVote(world)
    world.run(world.heartbeatMs)
    expect(world.wins).toMatchObject([{ epoch: 1 }])
  })
})
