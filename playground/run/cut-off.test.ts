import { expect, test } from 'vitest'
import { cutsAfterToggling, isCutOff } from './cut-off.ts'
import { Player } from './player.ts'
import { createScenario, withCuts } from './scenario.ts'

test.each([
  [3, ['p2', 'p3'], ['p1', 'p2', 'p3']],
  [3, ['p2', 'p3', 'p2'], []],
  [5, ['p2', 'p3'], ['p2', 'p3']],
  [5, ['p2', 'p3', 'p2'], ['p3']],
])('of %i peers, clicks on %j leave %j without a link', (peers, clicked, isolated) => {
  const player = new Player(createScenario({ peers }), 500)
  for (const id of clicked) {
    const cuts = cutsAfterToggling(player.lanes[0]!.run, id)
    player.change((scenario, atMs) => withCuts(scenario, atMs, cuts))
  }
  const { run } = player.lanes[0]!
  expect(run.peers().flatMap(({ id }) => (isCutOff(run, id) ? id : []))).toEqual(isolated)
})
