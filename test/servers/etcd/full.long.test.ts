/** A store that has reached its quota refuses each `put`, and still deletes. */
import { expect, it, onTestFinished } from 'vitest'
import { etcd } from '../../../src/backends/etcd.ts'
import { createElection } from '../../../src/index.ts'
import { manualClock } from '../../../src/testing/manual-clock.ts'
import { eventually } from '../../integration/loopback.ts'
import { EtcdEnsemble } from '../etcd.ts'

it('a leader hands over to a waiting candidate while the alarm NOSPACE is on', async () => {
  const servers = await EtcdEnsemble.start({ folder: 'memory' })
  onTestFinished(() => servers.close())
  const campaign = (id: string) => {
    const backend = etcd({ endpoints: servers.addresses, ttlMs: 120_000 })
    onTestFinished(() => backend.close())
    return createElection({ name: 'job', backend, candidate: { id } }).campaign()
  }
  const first = await campaign('a')
  const second = campaign('b')
  await eventually('the second key', async () => {
    const keys = await servers.etcdctl('get', 'job/', '--prefix', '--keys-only')
    return keys.trim().split(/\s+/)[1]
  })
  const body = JSON.stringify({ action: 'ACTIVATE', memberID: '1', alarm: 'NOSPACE' })
  await fetch(`http://${servers.first.address}/v3/maintenance/alarm`, { method: 'POST', body })
  await expect(servers.etcdctl('put', 'x', '1')).rejects.toThrow('space exceeded')
  await first.resign()
  expect((await second).token).toBeGreaterThan(first.token)
})

it('a new candidate is told of the alarm NOSPACE by its first request', async () => {
  const servers = await EtcdEnsemble.start({ folder: 'memory' })
  onTestFinished(() => servers.close())
  const body = JSON.stringify({ action: 'ACTIVATE', memberID: '1', alarm: 'NOSPACE' })
  await fetch(`http://${servers.first.address}/v3/maintenance/alarm`, { method: 'POST', body })
  // The clock stands still, so a pause before a repetition would never end.
  const backend = etcd({ endpoints: servers.addresses, clock: manualClock() })
  onTestFinished(() => backend.close())
  await expect(createElection({ name: 'job', backend }).campaign()).rejects.toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    message: expect.stringContaining('the store is full'),
  })
})
