/** A leader whose wall clock is set past its deadline, on virtual time. */
import { expect, it } from 'vitest'
import { engineWorld } from '../../../../test/support/peer-world.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { EngineDriver } from '../logless/driver.ts'
import { paxosEngine } from './engine.ts'

const request = { election: 'x', exclusivity: 'time', priority: 0, metadata: {} } as const
const nothing = (): void => undefined

it.each([
  { releases: true, withinMs: 150 },
  { releases: false, withinMs: 800 },
])('keeps its election until it releases ($releases), or its lease ends', async ({ releases, withinMs }) => {
  const world = engineWorld(paxosEngine, { timing: 'default', delayMs: [1, 1] })
  await world.start()
  const won: string[] = []
  const candidate = async (id: string, seed: number) => {
    const options = {
      peers: { a: 'a', b: 'b', c: 'c' },
      cluster: 'memory',
      timing: world.timing,
      tokenBase: 0n,
    }
    const env = { clock: world.clockOf(id), random: seededRandom(seed), report: nothing }
    const edges = { peer: null, connectClient: world.network.connectClient }
    const opening = new EngineDriver(paxosEngine, options, { edges, env }).open({ candidateId: id }, {})
    await world.advance(2000)
    const session = await opening
    const on = { waiting: nothing, won: () => void won.push(id), renewed: nothing, ended: nothing }
    return { clock: env.clock, enter: () => session.enter(request, on) }
  }
  const p = await candidate('p', 1)
  const first = p.enter()
  const second = (await candidate('q', 2)).enter()
  await world.advance(1000)

  p.clock.stepWall(2000)
  await world.advance(600)
  expect(won).toEqual(['p'])
  if (releases) void first.leave({})
  await world.advance(withinMs)
  expect(won).toEqual(['p', 'q'])

  p.enter()
  void second.leave({})
  await world.advance(1000)
  expect(won).toEqual(['p', 'q', 'p'])
  await world.close()
})
