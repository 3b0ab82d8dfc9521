import { expect, test } from 'vitest'
import type { CoreAction } from '../../simulator/core/core-plan.ts'
import { Stream } from '../../simulator/plan/random-streams.ts'
import { runEngines } from '../../simulator/plan/run-link.ts'
import type { Lane } from '../run/history.ts'
import { Player } from '../run/player.ts'
import { createScenario, NEVER_MS, withDeed, type Deed, type Scenario } from '../run/scenario.ts'
import { headingOf, lineOf, narrate, withShortNumbers } from './narrate.ts'
import { apart, crash, split } from './story-parts.ts'

const SEEDS = 4
const END_MS = 9000
const COUNTS = ['two', 'three', 'four', 'five']

/** Five peers that are killed, paused and cut off in ways that overlap. */
function stormOf(engine: (typeof runEngines)[number], seed: number): Scenario {
  const chance = new Stream(`captions ${seed}`)
  const ids = ['p1', 'p2', 'p3', 'p4', 'p5']
  const actions = Array.from({ length: 7 }, (): CoreAction => {
    const [at, forMs] = [chance.between(1000, 6000), chance.between(500, 4000)]
    const process = chance.pick([...ids, '@leader', '@leader', '@leader'])
    const part = ids.filter(() => chance.chance(0.4))
    const rest = ids.filter((id) => !part.includes(id))
    return chance.pick([
      crash(at, process, forMs),
      split(at, part, rest, forMs),
      { at, type: 'pause', process, forMs },
    ])
  })
  const exclusivity = seed % 2 === 0 ? 'time' : 'token'
  return createScenario({
    engines: [engine],
    peers: 5,
    seed: String(seed),
    actions,
    exclusivity,
    isGuarded: seed % 3 > 0,
  })
}

/** Reads the words as a visitor would, and returns those that the picture contradicts. */
function untruthsIn(lane: Lane): string[] {
  const { run } = lane
  const words = `${headingOf([lane])} ${narrate(lane).text}`
  const lifeOf = (id: string) => run.peers().find((peer) => peer.id === id)?.life
  const leaders = run.leading().map(({ peer }) => run.peers()[peer]?.id)
  const running = run.lives().filter((life) => life === 'running').length
  const claims: [RegExp, (subject: string) => boolean][] = [
    [/(p\d) (?:asks|keeps|leads|is the leader)/g, (id) => lifeOf(id) === 'running'],
    [/(p\d) is dead/g, (id) => lifeOf(id) === 'dead'],
    [/(p\d) is paused/g, (id) => lifeOf(id) === 'paused'],
    [/(p\d) (?:leads|is the leader)/g, (id) => leaders.join() === id],
    [/(p\d) with/g, (id) => leaders.includes(id)],
    [/(\w+) leaders/g, (count) => COUNTS.indexOf(count) + 2 === leaders.length],
    [/have elected a leader|The leader is/g, () => leaders.length === 1],
    [/Nobody leads|no leader|can be elected/g, () => leaders.length === 0],
    [/Too few/g, () => running < (run.engine === 'classic' ? 1 : 3)],
    [
      /wait for the end of its lease|stays the leader/g,
      () => run.mode === 'time' && run.engine !== 'classic',
    ],
    [/Token mode allows/g, () => run.mode === 'token' && leaders.length > 1],
    [/refuse/g, () => run.resource.isGuarded && run.resource.late.length > 0],
    [/took an outdated write of p\d\./g, () => !run.resource.isGuarded && run.resource.late.length > 0],
    [/not seen a newer token/g, () => run.resource.late.at(-1)?.kind === 'unnoticed'],
  ]
  const untrue = claims.flatMap(([claim, holds]) =>
    [...words.matchAll(claim)].filter(([, subject = '']) => !holds(subject)),
  )
  const isUntold = leaders.length > 1 && !words.includes(' leaders')
  return untrue.length > 0 || isUntold ? [`${run.now} ms: ${words}`] : []
}

test.each(runEngines)('%s: no caption contradicts the picture, whatever the faults', (engine) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const player = new Player(stormOf(engine, seed), 0)
    const untruths: string[] = []
    for (let ms = 0; ms < END_MS; ms += 17) {
      player.goTo(ms)
      untruths.push(...player.lanes.flatMap(untruthsIn))
    }
    expect(untruths, `seed ${seed}`).toEqual([])
  }
})

test('the first in line succeeds a dead leader, and the caption keeps its reason and its gap', () => {
  const player = new Player(createScenario({ peers: 5 }), 2000)
  for (const endMs of [5000, 8000]) {
    const [next] = player.lanes[0]!.run.line()
    player.change((scenario, atMs) => withDeed(scenario, atMs, crash(atMs, '@leader')))
    const captions = new Set<string>()
    for (; player.nowMs < endMs; player.goTo(player.nowMs + 3)) captions.add(narrate(player.lanes[0]!).text)
    expect([...captions].filter((text) => text.includes('leads with'))).toEqual([
      expect.stringMatching(`^${next} leads with .* s after the last leader. It was the first in line`),
    ])
  }
})

test('a split into equal parts is explained', () => {
  const actions = [split(2000, ['p1', 'p2'], ['p3', 'p4'], 9000)]
  const { lanes } = new Player(createScenario({ peers: 4, actions }), 5000)
  expect(narrate(lanes[0]!).text).toBe('No side has a majority, so nobody can be elected.')
})

test('a leader that is paused past its lease always writes too late, and the caption says what became of it', () => {
  const captionAfter = (at: number, wakesAt: number): string => {
    const actions = [{ at, type: 'pause', process: '@leader', forMs: wakesAt - at } as const]
    return narrate(new Player(createScenario({ actions }), wakesAt + 200).lanes[0]!).text
  }
  for (let at = 2500; at < 2600; at += 10)
    expect(captionAfter(at, 4500)).toContain('The resource refused an outdated write of p2.')
  expect(captionAfter(2540, 3620)).toContain(
    'took an outdated write of p2, because it had not seen a newer token',
  )
})

test('a leader that wakes up while nobody leads makes an outdated write, which is told and counted', () => {
  const player = new Player(createScenario(), 2000)
  const act = (deed: Deed) => player.change((scenario, atMs) => withDeed(scenario, atMs, deed))
  act({ type: 'pause', process: 'p2', forMs: NEVER_MS })
  while (headingOf(player.lanes) !== 'Nobody leads at the moment.') player.goTo(player.nowMs + 5)
  act({ type: 'start', process: 'p2' })
  player.goTo(player.nowMs + 16)
  expect(headingOf(player.lanes)).toBe('Nobody leads at the moment.')
  expect(narrate(player.lanes[0]!).text).toContain('The resource took an outdated write of p2')
  player.goTo(player.nowMs + 20)
  expect(player.lanes[0]!.history.marks).toMatchObject([{ peer: 1, kind: 'unnoticed' }])
})

test.each(runEngines)('%s: a leader that is paused right after its election writes too late', (engine) => {
  const player = new Player(createScenario({ engines: [engine] }), 0)
  while (player.lanes[0]!.run.leading().length === 0) player.goTo(player.nowMs + 1)
  player.change((scenario, atMs) =>
    withDeed(scenario, atMs, { type: 'pause', process: '@leader', forMs: 3000 }),
  )
  player.goTo(player.nowMs + 3050)
  expect(narrate(player.lanes[0]!).text).toContain('The resource refused an outdated write')
})

test('two leaders in token mode are said to be allowed', () => {
  const actions = [apart, split(3020, ['@holder'], ['*'], 3000)]
  const player = new Player(createScenario({ exclusivity: 'token', actions }), 3020)
  while (player.lanes[0]!.run.leading().length < 2 && player.nowMs < 5000) player.goTo(player.nowMs + 20)
  expect(narrate(player.lanes[0]!).text).toMatch(/^There are two leaders: .* Token mode allows that/)
})

test('the numbers of a failure are rounded, but not its tokens', () => {
  expect(withShortNumbers('forMs=314.396578128511 rate=1.000412345 rank 2.3 token 1799178260000001')).toBe(
    'forMs=314.4 rate=1.0004 rank 2.3 token 1799178260000001',
  )
})

test('the line says which of its peers are dead', () => {
  const actions = [crash(2000, 'p3'), crash(2001, 'p1'), crash(2002, 'p2')]
  const { run } = new Player(createScenario({ actions }), 9000).lanes[0]!
  expect(lineOf(run)).toMatch(/^p\d \(dead\), p\d \(dead\)$/)
})
