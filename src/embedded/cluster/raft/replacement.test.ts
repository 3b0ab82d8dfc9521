import { describe, expect, it } from 'vitest'
import { nextChange, type MemberHealth } from './replacement.ts'

const now = 1_000_000

interface Scene {
  /** The leader is `a`. */
  readonly voters: string
  readonly outgoing?: string
  readonly spares?: string
  readonly wanted?: number | string
  /** Silent for 11 s. */
  readonly dead?: string
  /** Silent for 1 s. */
  readonly silent?: string
  readonly leaving?: string
  readonly lagging?: string
}

/** Members are single letters. Returns the new voters in order, or null if nothing changes. */
function changeOf(scene: Scene): string | null {
  const { voters, outgoing, spares = '', wanted = 3 } = scene
  const { dead = '', silent = '', leaving = '', lagging = '' } = scene
  const healthOf = (name: string): MemberHealth => ({
    name,
    heardAt: now - (dead.includes(name) ? 11_000 : silent.includes(name) ? 1_000 : 50),
    isAnswering: !`${dead}${silent}`.includes(name),
    isLeaving: leaving.includes(name),
    hasCaughtUp: !lagging.includes(name),
  })
  const change = nextChange(
    { voters: voters.split(''), ...(outgoing === undefined ? {} : { outgoing: outgoing.split('') }) },
    typeof wanted === 'number' ? { count: wanted } : { count: wanted.length, names: wanted.split('') },
    {
      self: 'a',
      members: new Map(`${voters}${spares}`.split('').map((name) => [name, healthOf(name)])),
    },
    now,
  )
  if (change === null) return null
  return change.type === 'hand-over' ? `to ${change.to}` : change.voters.toSorted().join('')
}

describe('a Raft leader', () => {
  it.each<[string, Scene, string | null]>([
    ['changes nothing while all voters are well', { voters: 'abc', spares: 'de' }, null],
    ['replaces a voter that was silent for 10 s', { voters: 'abc', spares: 'de', dead: 'c' }, 'abd'],
    ['waits for a voter that has been silent for 1 s', { voters: 'abc', spares: 'de', silent: 'c' }, null],
    ['replaces a voter that leaves at once', { voters: 'abc', spares: 'de', leaving: 'b' }, 'acd'],
    ['keeps a dead voter if there is no spare', { voters: 'abc', dead: 'c' }, null],
    ['keeps a dead voter if the spare is dead, too', { voters: 'abc', spares: 'd', dead: 'cd' }, null],
    ['waits for a spare to catch up', { voters: 'abc', spares: 'd', dead: 'c', lagging: 'd' }, null],
    ['takes the spare that has caught up', { voters: 'abc', spares: 'de', dead: 'c', lagging: 'd' }, 'abe'],
    ['replaces two voters at once', { voters: 'abcde', wanted: 5, spares: 'fg', leaving: 'bc' }, 'adefg'],
    ['adds voters if more are wanted', { voters: 'abc', spares: 'de', wanted: 5 }, 'abcde'],
    ['adds one voter if there is one spare', { voters: 'abc', spares: 'd', wanted: 5 }, 'abcd'],
    ['removes a healthy voter if fewer are wanted', { voters: 'abcde', wanted: 3 }, 'abc'],
    ['removes the dead first', { voters: 'abcde', wanted: 3, dead: 'bc' }, 'ade'],
    ['stays a voter itself if fewer are wanted', { voters: 'bca', wanted: 1 }, 'a'],
    ['takes only peers of a fixed list', { voters: 'abc', spares: 'de', dead: 'c', wanted: 'abe' }, 'abe'],
    ['replaces a voter that left the list', { voters: 'abc', spares: 'd', wanted: 'abd' }, 'abd'],
    ['keeps a voter that left the list until its successor is there', { voters: 'abc', wanted: 'abd' }, null],
    ['hands over if it leaves itself', { voters: 'abc', spares: 'd', leaving: 'a' }, 'to b'],
    ['hands over if it left the list', { voters: 'abc', spares: 'd', wanted: 'bcd' }, 'to b'],
    ['hands over to a voter that stays', { voters: 'abcd', wanted: 'cd' }, 'to c'],
    ['begins no change during another', { voters: 'abd', outgoing: 'abc', spares: 'e', dead: 'b' }, null],
    [
      'begins no change without a majority of the voters',
      { voters: 'abc', spares: 'de', dead: 'c', silent: 'b' },
      null,
    ],
    [
      'begins no change without a majority of the next voters',
      { voters: 'abc', spares: 'de', leaving: 'bc', silent: 'de' },
      null,
    ],
  ])('%s', (_claim, scene, expected) => {
    expect(changeOf(scene)).toBe(expected)
  })
})
