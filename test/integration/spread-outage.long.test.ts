import { expect, it, onTestFinished } from 'vitest'
import { createSpread } from '../../src/spread/index.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

it("a spread blames no work when Raft loses its quorum, although the planner's releases then hang", async () => {
  const stage = new Loopback()
  onTestFinished(() => stage.close())
  const peers = await peerTable('a', 'b', 'c')
  const [a, b] = await Promise.all(Object.keys(peers).map((self) => stage.peer(peers, self)))
  const backends = [stage.backend({ peers }), stage.backend({ peers })]
  const spreads = backends.map((backend) =>
    createSpread({ name: 'tenants', backend, leaseMs: 1000, logger: false }),
  )
  const leading = spreads.map((spread) => {
    spread.setKeys(['acme', 'globex', 'initech', 'umbrella'])
    return spread.lead((_, { lost }) => lost)
  })
  await eventually('both to lead', () => spreads.every(({ state }) => state.ledKeys > 0) || undefined)

  await Promise.all([a!.close(), b!.close()])
  await eventually('both to stop', () => spreads.every(({ state }) => !state.isJoined) || undefined)
  await Promise.all([...leading, ...spreads.map((spread) => spread.close())])
  const reported = backends.flatMap(({ failures }) => failures.map(({ error }) => String(error)))
  expect(reported.filter((text) => text.includes('did not stop'))).toEqual([])
})
