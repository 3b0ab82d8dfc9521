import { expect, test } from 'vitest'
import { decodeRun, encodeRun } from '../../simulator/plan/run-link.ts'
import { crash } from '../page/story-parts.ts'
import { Player } from './player.ts'
import {
  createScenario,
  qualityAt,
  withCuts,
  withDeed,
  withRestarts,
  withWeather,
  type Deed,
} from './scenario.ts'

const picture = ({ lanes, nowMs }: Player) =>
  lanes.map(({ run, history }) => ({
    nowMs,
    peers: run.peers(),
    messages: run.messages(),
    resource: run.resourceFacts(),
    spans: history.spans.filter(({ fromMs }) => fromMs <= nowMs).map(({ toMs: _, ...span }) => span),
  }))

test.each(['raft', 'paxos', 'bully', 'classic'] as const)(
  '%s elects a leader within two seconds',
  (engine) => {
    const player = new Player(createScenario({ engines: [engine] }), 2000)
    expect(player.lanes[0]?.run.leading()).toHaveLength(1)
  },
)

test('going back, and on again, gives the same picture as going there at once', () => {
  const scenario = createScenario({ engines: ['raft', 'bully'] })
  const straight = new Player(scenario, 1456)
  const wandering = new Player(scenario, 2000)
  wandering.goTo(1134)
  while (wandering.nowMs < 1456) wandering.goTo(Math.min(1456, wandering.nowMs + 16.7))
  expect(picture(wandering)).toEqual(picture(straight))
})

test('what a user does changes nothing that was before', () => {
  const player = new Player(createScenario(), 2500)
  const before = picture(player)
  player.change((scenario, atMs) =>
    withDeed(scenario, atMs, { type: 'crash', process: '@holder', backAfterMs: null }),
  )
  expect(player.lanes[0]?.run.lives()).toContain('dead')
  player.goTo(2500)
  // The crash happens at exactly this moment, so it is left out of the comparison.
  player.goTo(2499.9)
  const unchanged = new Player(createScenario(), 2499.9)
  expect(picture(player)).toEqual(picture(unchanged))
  expect(before[0]?.peers).toHaveLength(3)
})

test('a new cut of links replaces the one before', () => {
  const player = new Player(createScenario(), 2000)
  player.change((scenario, atMs) => withCuts(scenario, atMs, [['p1', 'p2']]))
  player.goTo(3000)
  expect(player.lanes[0]?.run.cuts()).toEqual([[0, 1]])
  player.change((scenario, atMs) => withCuts(scenario, atMs, [['p2', 'p3']]))
  expect(player.lanes[0]?.run.cuts()).toEqual([[1, 2]])
  player.change((scenario, atMs) => withCuts(scenario, atMs, []))
  expect(player.lanes[0]?.run.cuts()).toEqual([])
})

test('a change after going back drops the whole old future, including the ends of faults', () => {
  const actions = [crash(2100, 'p4', 3000), { at: 2100, type: 'pause', process: 'p5', forMs: 3000 } as const]
  const player = new Player(createScenario({ peers: 5, actions }), 2200)
  player.change((scenario, atMs) => withCuts(scenario, atMs, [['p1', 'p2']]))
  player.goTo(5000)
  player.change((scenario, atMs) => withCuts(scenario, atMs, []))
  player.change((scenario, atMs) => withDeed(scenario, atMs + 500, crash(0, 'p1')))
  player.goTo(4000)
  player.change((scenario) => scenario)
  player.goTo(7000)
  expect(player.lanes[0]?.run.cuts()).toEqual([[0, 1]])
  expect(player.lanes[0]?.run.lives()).toEqual(['running', 'running', 'running', 'dead', 'paused'])
})

test('a setting that is changed after going back keeps the later faults, and the time line', () => {
  const player = new Player(createScenario(), 2000)
  player.change((scenario, atMs) => withDeed(scenario, atMs, crash(0, 'p2')))
  player.goTo(2500)
  player.goTo(100)
  player.configure((scenario) => ({ ...scenario, engines: ['raft', 'paxos'] }))
  expect([player.nowMs, player.seenMs]).toEqual([100, 2500])
  expect(player.lanes[1]?.history.spans).toContainEqual(expect.objectContaining({ kind: 'dead', toMs: 2500 }))
  player.goTo(2500)
  expect(player.lanes.map(({ run }) => run.lives()[1])).toEqual(['dead', 'dead'])
})

test('a paused peer and a dead one go on when they are started', () => {
  const player = new Player(createScenario(), 2000)
  const act = (deed: Deed) => player.change((scenario, atMs) => withDeed(scenario, atMs, deed))
  act({ type: 'pause', process: 'p1', forMs: 1e9 })
  act({ type: 'crash', process: 'p3', backAfterMs: null })
  expect(player.lanes[0]?.run.lives()).toEqual(['paused', 'running', 'dead'])
  act({ type: 'start', process: 'p1' })
  act({ type: 'start', process: 'p3' })
  expect(player.lanes[0]?.run.lives()).toEqual(['running', 'running', 'running'])
})

test('the lease of a leader with a slow clock lasts longer', () => {
  const leads = (rate: number): number => {
    const player = new Player(createScenario(), 2000)
    player.change((scenario, atMs) => withDeed(scenario, atMs, { type: 'skew', process: '@holder', rate }))
    const ways = [['@holder', '*'] as const, ['*', '@holder'] as const]
    player.change((scenario, atMs) => withDeed(scenario, atMs, { type: 'cut', ways, forMs: null }))
    player.goTo(5000)
    const [span] = player.lanes[0]?.history.spans ?? []
    return (span?.toMs ?? 0) - 2000
  }
  expect(leads(0.5) / leads(1)).toBeCloseTo(2, 0)
})

test('a replay announces a change of the network, so that its panel is drawn again', () => {
  const player = new Player(withWeather(createScenario(), 2500, { drop: 0.5 }), 2400)
  const announced: number[] = []
  player.speed = 1
  player.play(true)
  player.onChange(() => announced.push(player.nowMs))
  for (let frame = 0; frame < 10; frame++) player.tick(20)
  expect(announced).toEqual([2500])
})

test.each(['paxos', 'bully', 'classic'] as const)(
  'a leader that was killed and restarted runs in %s too',
  (engine) => {
    const player = new Player(createScenario(), 2000)
    player.change((scenario, atMs) => withDeed(scenario, atMs, crash(0, '@leader')))
    player.goTo(3000)
    const { run } = player.lanes[0]!
    const dead = run.peers().find(({ life }) => life === 'dead')!
    player.change((scenario, atMs) => withRestarts(scenario, atMs, run.killedAtMs(dead.id)))
    player.configure((scenario) => ({ ...scenario, engines: ['raft', engine] }))
    expect(player.lanes.flatMap((lane) => lane.run.lives())).not.toContain('dead')
    expect(player.lanes.flatMap((lane) => lane.run.killedAtMs())).toEqual([])
  },
)

test('a change of the network after going back keeps a later kill, and a later change of the network', () => {
  const later = withWeather(createScenario({ actions: [crash(3000, 'p1')] }), 3200, { drop: 0.2 })
  const player = new Player(later, 2500)
  player.configure((scenario, atMs) => withWeather(scenario, atMs, { drop: 0.1 }))
  player.goTo(3500)
  expect(player.lanes[0]?.run.lives()[0]).toBe('dead')
  expect([2600, 3500].map((ms) => qualityAt(player.scenario.plan, ms).drop)).toEqual([0.1, 0.2])
})

test("a simulator's run does not heal the user's faults, and can be shared past its length", async () => {
  const { plan, ...rest } = createScenario()
  const player = new Player({ ...rest, plan: { ...plan, healAtMs: 3000, simulatedMs: 4000 } }, 4500)
  const shared = await decodeRun(await encodeRun({ ...player.scenario, atMs: player.nowMs }))
  expect(shared.atMs).toBe(4500)
  player.goTo(2000)
  player.change((scenario, atMs) => withDeed(scenario, atMs, crash(0, 'p1')))
  player.goTo(4500)
  expect(player.lanes[0]?.run.lives()[0]).toBe('dead')
})
