import { expect, test } from 'vitest'
import { isCutOff, withLinkToggled, withPeerToggled } from './cut-off.ts'
import { Player } from './player.ts'
import { createScenario, withDeed } from './scenario.ts'

test.each([
  [3, ['p2', 'p3'], ['p1', 'p2', 'p3']],
  [3, ['p2', 'p3', 'p2'], ['p3']],
  [3, ['p2', 'p1', 'p2'], ['p1']],
  [3, ['p2', 'p1', 'p1'], ['p2']],
  [3, ['p2', 'p1', 'p2', 'p1'], []],
  [3, ['p2', 'p1', 'p3'], []],
  [4, ['p1', 'p2', 'p3', 'p2'], ['p1', 'p3']],
  [5, ['p2', 'p3'], ['p2', 'p3']],
  [5, ['p2', 'p3', 'p2'], ['p3']],
])('of %i peers, clicks on %j leave %j without a link', (peers, clicked, isolated) => {
  const player = new Player(createScenario({ peers }), 500)
  for (const id of clicked)
    player.change((scenario, atMs) => withPeerToggled(scenario, atMs, player.lanes[0]!.run, id))
  const { run } = player.lanes[0]!
  expect(run.peers().flatMap(({ id }) => (isCutOff(run, id) ? id : []))).toEqual(isolated)
})

test.each([
  ['another link', ['p2', 'p3'], '1,2'],
  ['the same link', ['p1', 'p3'], '0,2'],
  ['a peer', 'p2', '0,1 1,2'],
] as const)(
  'a lost message is not shown as a cut, and a click on %s cuts no more than that',
  (_, clicked, cuts) => {
    const player = new Player(createScenario(), 500)
    const run = () => player.lanes[0]!.run
    player.change((scenario, atMs) =>
      withDeed(scenario, atMs, { type: 'cut', ways: [['p1', 'p3']], forMs: 5 }),
    )
    expect(run().cuts()).toEqual([])
    player.change((scenario, atMs) =>
      typeof clicked === 'string'
        ? withPeerToggled(scenario, atMs, run(), clicked)
        : withLinkToggled(scenario, atMs, run(), clicked),
    )
    expect(run().isCut(0, 2)).toBe(true)
    player.goTo(1000)
    expect(run().cuts().join(' ')).toBe(cuts)
  },
)

test('a long cut in one direction is shown, and a click mends it', () => {
  const actions = [{ at: 100, type: 'cut', ways: [['p1', 'p3']], forMs: 3000 } as const]
  const player = new Player(createScenario({ actions }), 500)
  const run = () => player.lanes[0]!.run
  expect(run().cuts()).toEqual([[0, 2]])
  player.change((scenario, atMs) => withLinkToggled(scenario, atMs, run(), ['p1', 'p3']))
  expect(run().cuts()).toEqual([])
})
