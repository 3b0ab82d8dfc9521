import { expect, test } from 'vitest'
import { isCutOff, withPeerToggled } from './cut-off.ts'
import { Player } from './player.ts'
import { createScenario } from './scenario.ts'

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
