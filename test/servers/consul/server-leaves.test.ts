import { expect, it, onTestFinished } from 'vitest'
import { consul } from '../../../src/backends/consul.ts'
import { createElection } from '../../../src/election/election.ts'
import { ConsulServers } from '../consul.ts'
import { FaultProxy } from '../proxy.ts'

it('a successor waits for the lease of a leader whose server has left', async () => {
  const servers = await ConsulServers.start({ members: 3 })
  onTestFinished(() => servers.close())
  const leader = await servers.leader()
  const leaving = servers.members.find((member) => member !== leader)!
  const proxy = await FaultProxy.to(leaving.address)
  const [a, b] = [proxy, leader].map(({ address }, id) => {
    const backend = consul({ address, onBackgroundFailure: () => undefined })
    return createElection({ name: 'billing', backend, candidate: { id: `${id}` } })
  })
  const first = await a!.campaign()
  const wasValid = b!.campaign().then(() => first.isValid())
  // Only a server that led the others is cut off by leaving, and their election would take much of the lease.
  proxy.blackHole()
  leaving.put('/v1/agent/leave').catch(() => undefined)
  expect(await wasValid).toBe(false)
  await proxy.close()
  await Promise.all([a!.close(), b!.close()])
})
