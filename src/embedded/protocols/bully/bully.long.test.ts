/** Tests the quorum variant against the known faults of the original bully algorithm (B1-B10). */
import { describe, expect, it } from 'vitest'
import { flapped } from './damping.ts'
import { SmallWorld, type SmallWorldOptions } from '../../../../test/support/bully/small-world.ts'
import type { SessionNotification } from './types.ts'

/** A world in which all peers campaign for 'e', and one leads. */
function ledWorld(options: SmallWorldOptions): SmallWorld {
  const world = new SmallWorld(options)
  world.run(20)
  for (const id of world.ids) world.campaign(id, 'e')
  expect(world.run(5_000, () => world.leaders('e').length === 1)).toBe(true)
  world.run(500)
  return world
}

function leaderOf(world: SmallWorld): string {
  const [leader] = world.leaders('e')
  if (leader === undefined) throw new Error('nobody leads')
  return leader
}

describe('B1: any single crash, and any order of recovery', () => {
  for (const victim of ['p01', 'p02', 'p03', 'p04', 'p05']) {
    it(`${victim} of five`, () => {
      const world = ledWorld({ peers: 5 })
      expect(leaderOf(world)).toBe('p05')
      world.crash(victim)
      const alive = world.ids.filter((id) => id !== victim)
      expect(world.run(3_000, () => leadsOf(world).some((id) => alive.includes(id)))).toBe(true)
      world.run(1_000)
      // The highest living peer leads, unless the current leader is alive.
      expect(world.leaders('e')).toEqual([alive.at(-1)])
      world.start(victim)
      world.run(20)
      world.campaign(victim, 'e')
      world.run(2_000)
      expect(world.leaders('e')).toEqual([alive.at(-1)])
    })
  }

  it('two of five peers crash, and return in either order', () => {
    for (const [first, second] of [
      ['p05', 'p04'],
      ['p04', 'p05'],
    ] as const) {
      const world = ledWorld({ peers: 5 })
      world.crash('p05')
      world.crash('p04')
      expect(world.run(3_000, () => world.leaders('e').includes('p03'))).toBe(true)
      for (const id of [first, second]) {
        world.start(id)
        world.run(300)
        world.campaign(id, 'e')
        world.run(300)
      }
      expect(world.leaders('e')).toEqual(['p03'])
      world.leave('p03', 'e')
      expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
      expect(leaderOf(world)).toBe('p05')
    }
  })

  it('without a majority no peer leads, until one of them is back', () => {
    const world = ledWorld({ peers: 3 })
    world.crash('p02')
    world.crash('p03')
    world.run(3_000)
    expect(world.leaders('e')).toEqual([])
    world.start('p02')
    expect(world.run(3_000, () => world.leaders('e').length === 1)).toBe(true)
    expect(leaderOf(world)).toBe('p01')
  })
})

describe('B8: two candidates begin together, and the third voter is dead', () => {
  it('the better one wins the first round', () => {
    const world = new SmallWorld({ peers: 3, delayMs: 5 })
    world.run(50)
    world.crash('p01')
    world.run(100)
    for (const id of ['p02', 'p03']) world.campaign(id, 'e')
    expect(world.run(60, () => world.leaders('e').includes('p03'))).toBe(true)
  })
})

describe('B2: the highest peer flaps', () => {
  it('does not replace the leader while it fails once a second', () => {
    const world = ledWorld({ peers: 3 })
    world.crash('p03')
    expect(world.run(3_000, () => world.leaders('e').includes('p02'))).toBe(true)
    const before = world.wins.length
    for (let second = 0; second < 60; second++) {
      world.start('p03')
      world.run(20)
      world.campaign('p03', 'e')
      world.run(480)
      world.crash('p03')
      world.run(500)
    }
    expect(world.wins.length).toBe(before)
    expect(world.leaders('e')).toEqual(['p02'])
  })

  it('campaigns at once if only the peer itself counts it as flapping', () => {
    const world = ledWorld({ peers: 5 })
    const { core: bully } = world.peer('p04')
    if (bully === null) throw new Error('p04 is dead')
    for (let time = 0; time < 3; time++) flapped(bully.damping, 'p04', world.now)
    world.leave('p05', 'e')
    expect(world.run(100, () => world.leaders('e').includes('p04'))).toBe(true)
  })

  it('ranks last after three crashes within seconds, until it was stable for a while', () => {
    const world = ledWorld({ peers: 3 })
    for (let time = 0; time < 3; time++) {
      world.crash('p03')
      world.run(300)
      world.start('p03')
      world.run(20)
      world.campaign('p03', 'e')
      world.run(100)
    }
    expect(world.run(1_000, () => world.leaders('e').includes('p02'))).toBe(true)
    world.leave('p02', 'e')
    expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
    expect(leaderOf(world)).toBe('p01')
    world.campaign('p02', 'e')
    world.run(10_000)
    world.leave('p01', 'e')
    expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
    expect(leaderOf(world)).toBe('p03')
  })
})

describe('B3: partitions of five', () => {
  const ids = ['p01', 'p02', 'p03', 'p04', 'p05']
  const subsets = Array.from({ length: 30 }, (_, at) => ids.filter((_id, place) => ((at + 1) >> place) & 1))
  for (const kind of ['both ways', 'one way'] as const) {
    it(`${kind}: only the side with the majority has a leader`, () => {
      for (const side of subsets) {
        const world = ledWorld({ peers: 5 })
        const rest = ids.filter((id) => !side.includes(id))
        if (kind === 'both ways') world.split(side, rest)
        else world.split(side)
        // `run` itself checks that there are never two leaders.
        world.run(3_000)
        const majority = side.length > rest.length ? side : rest
        const leaders = world.leaders('e')
        if (kind === 'both ways') {
          expect(leaders, `${side.join()} apart`).toHaveLength(1)
          expect(majority, `${side.join()} apart`).toContain(leaders[0])
        }
        world.heal()
        expect(
          world.run(5_000, () => world.leaders('e').length === 1),
          `${side.join()} healed`,
        ).toBe(true)
        const epochs = world.wins.map(({ epoch }) => epoch)
        expect(new Set(epochs).size).toBe(epochs.length)
      }
    })
  }

  it('one direction of one link is cut, and there is still a leader', () => {
    for (const from of ids) {
      for (const to of ids) {
        if (from === to) continue
        const world = ledWorld({ peers: 5 })
        world.cut(from, to)
        world.run(2_000)
        expect(world.leaders('e')).toHaveLength(1)
      }
    }
  })
})

describe('B4: a COORDINATOR of an older epoch', () => {
  it('has no effect if it comes late', () => {
    const world = ledWorld({ peers: 3 })
    const stale = world.peer('p01').observed.at(-1)?.led
    world.leave('p03', 'e')
    expect(world.run(1_000, () => world.leaders('e').includes('p02'))).toBe(true)
    world.run(100)
    if (stale == null) throw new Error('p01 knows of no leader')
    const seen = world.peer('p01').observed.length
    world.feed('p01', {
      type: 'message',
      from: 'p03',
      message: { type: 'led', note: 99, election: 'e', ...stale },
    })
    expect(world.peer('p01').observed.length).toBe(seen)
    world.run(1_000)
    expect(world.leaders('e')).toEqual(['p02'])
  })
})

describe('B5: the same id twice', () => {
  it('is refused while the first session is connected', () => {
    const world = ledWorld({ peers: 3 })
    const twin = { session: 'twin', epoch: 1, id: 'p03', leaseMs: 300, host: { peer: 'p01', incarnation: 1 } }
    world.open('p01', twin)
    world.run(200)
    expect(world.peer('p01').notification.at(-1)).toEqual({ type: 'duplicate' })
  })

  /** One of four peers is down, so three have to agree. One of them refuses `refusals` times. */
  function newsOfTwin(refusals: number): readonly SessionNotification[] {
    const world = ledWorld({ peers: 4 })
    world.crash('p04')
    world.run(1_000)
    world.split(['p02'], ['p01', 'p03'])
    const host = { peer: 'p01', incarnation: 1 }
    const twin = { session: 'twin', epoch: 1, id: 'somebody', leaseMs: 300, host }
    const { notification } = world.peer('p01')
    notification.length = 0
    world.open('p01', twin)
    for (let at = 0; at < 10 && notification.length === 0; at++) {
      const message = { type: 'open-reply', session: 'twin', epoch: 1, is: 'duplicate' } as const
      if (at < refusals) world.feed('p01', { type: 'message', from: 'p02', message })
      else world.heal()
      world.run(world.heartbeatMs, () => notification.length > 0)
    }
    return notification
  }

  it('is refused soon if one voter keeps refusing it and no majority can agree', () => {
    expect(newsOfTwin(Infinity)).toEqual([{ type: 'duplicate' }])
  })

  it('is accepted when the voter that refused it agrees', () => {
    expect(newsOfTwin(2)).toEqual([{ type: 'opened', epoch: 1 }])
  })

  it('is accepted after the first session was silent, and gets none of its elections', () => {
    const world = ledWorld({ peers: 3 })
    const [first] = world.wins
    world.crash('p03')
    world.run(500)
    world.start('p03')
    world.run(20)
    world.campaign('p03', 'e')
    world.run(2_000)
    expect(world.wins.filter(({ epoch }) => epoch === first?.epoch)).toHaveLength(1)
    expect(world.peer('p03').notification).toContainEqual({ type: 'opened', epoch: 1 })
  })
})

describe('B6: messages per failover', () => {
  for (const exclusivity of ['time', 'token'] as const) {
    it(`grow with the number of peers, not with its square (${exclusivity})`, () => {
      for (const peers of [3, 5, 9, 17, 31]) {
        const world = ledWorld({ peers, exclusivity })
        world.run(1_000)
        const before = world.electionMessages()
        world.crash(leaderOf(world))
        expect(world.run(3_000, () => world.wins.length === 2)).toBe(true)
        world.run(200)
        expect(world.electionMessages() - before).toBeLessThanOrEqual(14 * peers)
      }
    })
  }
})

describe('B7: all start at once', () => {
  it('the highest leads soon', () => {
    for (const peers of [3, 5, 9]) {
      const world = new SmallWorld({ peers })
      for (const id of world.ids) world.campaign(id, 'e')
      expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
      world.run(1_000)
      expect(world.leaders('e')).toEqual([world.ids.at(-1)])
    }
  })
})

describe('B8: the highest peer is slow', () => {
  it('does not keep the others from leading', () => {
    const world = ledWorld({ peers: 3 })
    world.leave('p03', 'e')
    expect(world.run(1_000, () => world.leaders('e').includes('p02'))).toBe(true)
    // Its answers are ten times later than any peer waits for. Its keepalives are late but regular.
    world.peer('p03').slowMs = 500
    world.campaign('p03', 'e')
    world.run(1_000)
    world.leave('p02', 'e')
    expect(world.run(3_000, () => world.leaders('e').length === 1)).toBe(true)
  })
})

describe('B9: a restart', () => {
  it('keeps the vote, so no epoch is won twice', () => {
    const world = ledWorld({ peers: 3 })
    for (let round = 0; round < 10; round++) {
      const leader = world.leaders('e')[0]
      for (const id of world.ids) world.crash(id)
      for (const id of world.ids) world.start(id)
      world.run(20)
      for (const id of world.ids) world.campaign(id, 'e')
      expect(
        world.run(3_000, () => world.leaders('e').length === 1),
        `after ${leader}`,
      ).toBe(true)
    }
    const epochs = world.wins.map(({ epoch }) => epoch)
    expect(epochs).toEqual([...new Set(epochs)].toSorted((a, b) => a - b))
  })
})

describe('B10: a partition heals', () => {
  it('the old leader stops before any peer learns of the new one', () => {
    const world = ledWorld({ peers: 5 })
    world.split(['p05', 'p01'], ['p02', 'p03', 'p04'])
    expect(world.run(3_000, () => world.leaders('e').includes('p04'))).toBe(true)
    expect(world.isValid('p05', 'e')).toBe(false)
    world.heal()
    expect(world.run(3_000, () => world.peer('p05').observed.at(-1)?.led?.stand.of.id === 'p04')).toBe(true)
    expect(world.leaders('e')).toEqual(['p04'])
  })
})

describe('transfer', () => {
  it('goes to the named candidate, whatever its rank', () => {
    const world = ledWorld({ peers: 5 })
    world.leave('p05', 'e', 'p02')
    expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
    expect(leaderOf(world)).toBe('p02')
  })
})

describe('a candidate that has resigned', () => {
  it('does not lead until it campaigns again', () => {
    const world = ledWorld({ peers: 3 })
    world.leave('p03', 'e')
    expect(world.run(1_000, () => world.leaders('e').includes('p02'))).toBe(true)
    world.leave('p02', 'e')
    expect(world.run(1_000, () => world.leaders('e').includes('p01'))).toBe(true)
    world.leave('p01', 'e')
    world.run(3_000)
    expect(world.leaders('e')).toEqual([])
    world.campaign('p01', 'e')
    expect(world.run(1_000, () => world.leaders('e').includes('p01'))).toBe(true)
  })

  it('ranks last until another candidate has led, if it campaigns again at once', () => {
    const world = ledWorld({ peers: 3 })
    for (const next of ['p02', 'p03', 'p02']) {
      const leader = leaderOf(world) ?? ''
      world.leave(leader, 'e')
      world.campaign(leader, 'e')
      expect(world.run(1_000, () => world.leaders('e').length === 1)).toBe(true)
      expect(leaderOf(world)).toBe(next)
    }
  })
})

function leadsOf(world: SmallWorld): string[] {
  return world.leaders('e')
}
