import { expect, it } from 'vitest'
import { campaign, raftWorld } from '../../../../test/support/raft-world.ts'

it('a token-mode client with a slower heartbeat than the peers keeps its leadership', async () => {
  const world = raftWorld()
  await world.start()
  const { leaseMs, heartbeatMs } = world.timing
  const session = world.session('calm', undefined, 10 * leaseMs, 5 * heartbeatMs)
  const calm = campaign(session, 'job', { exclusivity: 'token' })
  await world.until(() => calm.token !== null, 'it leads')
  await world.advance(30 * heartbeatMs)
  expect(calm.ended).toBeNull()
  await world.close()
})
