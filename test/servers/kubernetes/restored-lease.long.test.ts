/** A saved Lease is put back while the leader is cut off, on a real API server. */
import { expect, it, onTestFinished } from 'vitest'
import { kubernetes } from '../../../src/backends/kubernetes.ts'
import { createElection } from '../../../src/index.ts'
import { KubernetesServer } from '../kubernetes.ts'
import { FaultProxy } from '../proxy.ts'

it('a standby waits for the leader that it saw, although the copy names no holder', async () => {
  const server = await KubernetesServer.start()
  onTestFinished(() => server.close())
  const proxy = await FaultProxy.to(server.port)
  onTestFinished(() => proxy.close())
  const candidate = (id: string, port: number) => {
    const kubeconfig = server.kubeconfig('admin', `https://127.0.0.1:${port}`)
    const durations = { leaseMs: 6000, renewDeadlineMs: 5700, retryMs: 300 }
    const backend = kubernetes({ kubeconfig, ...durations, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend, candidate: { id } })
    onTestFinished(() => election.close())
    return election
  }
  const path = server.leasePath('billing', 'default')
  const read = async () => (await server.call('GET', path)).body as { spec: object }

  await (await candidate('former', server.port).campaign()).resign()
  const saved = await read()
  const leader = await candidate('leader', proxy.port).campaign()
  const standby = candidate('standby', server.port)
  const overlaps = standby.campaign().then(() => leader.isValid())
  // Both run in this process, so the campaign has read the Lease once a later read and a renewal are over.
  await standby.current()
  const { spec } = await read()
  await expect.poll(async () => (await read()).spec, { timeout: 30_000 }).not.toEqual(spec)

  proxy.blackHole()
  // A renewal that was under way may come in between.
  const restore = async () => (await server.call('PUT', path, { ...(await read()), spec: saved.spec })).status
  await expect.poll(restore, { timeout: 30_000 }).toBe(200)
  expect(await overlaps).toBe(false)
  await proxy.heal()
}, 120_000)
