import { expect, it, onTestFinished } from 'vitest'
import { consul } from '../../../src/backends/consul.ts'
import { createElection } from '../../../src/election/election.ts'
import { isMandateError } from '../../../src/errors.ts'
import { ConsulServers } from '../consul.ts'
import { FaultProxy } from '../proxy.ts'

it.each([
  { campaignMs: 100_000, hasAllRights: true },
  { campaignMs: 1000, hasAllRights: false },
])(
  'campaigns of $campaignMs ms win after the lease of a leader whose server has left (all rights: $hasAllRights)',
  async ({ campaignMs, hasAllRights }) => {
    const servers = await ConsulServers.start({ members: 3, masterToken: 'master' })
    onTestFinished(() => servers.close())
    const leader = await servers.leader()
    const leaving = servers.members.find((member) => member !== leader)!
    const rules = 'key_prefix "" { policy = "write" }\nsession_prefix "" { policy = "write" }'
    await leader.put('/v1/acl/policy', JSON.stringify({ Name: 'few', Rules: rules }))
    const few = await leader.put('/v1/acl/token', JSON.stringify({ Policies: [{ Name: 'few' }] }))
    const token = hasAllRights ? 'master' : (few as { readonly SecretID: string }).SecretID
    const proxy = await FaultProxy.to(leaving.address)
    const [a, b] = [proxy, leader].map(({ address }, id) => {
      const backend = consul({ address, token, datacenter: 'dc1', onBackgroundFailure: () => undefined })
      return createElection({ name: 'billing', backend, candidate: { id: `${id}` } })
    })
    const first = await a!.campaign()
    const succeed = (): Promise<boolean> =>
      b!.campaign({ signal: AbortSignal.timeout(campaignMs) }).then(
        () => first.isValid(),
        (error: unknown) => (isMandateError(error, 'CANCELLED') ? succeed() : Promise.reject(error)),
      )
    const wasValid = succeed()
    // Only a server that led the others is cut off by leaving, and their election would take much of the lease.
    proxy.blackHole()
    leaving.put('/v1/agent/leave').catch(() => undefined)
    expect(await wasValid).toBe(false)
    await proxy.close()
    await Promise.all([a!.close(), b!.close()])
  },
)
