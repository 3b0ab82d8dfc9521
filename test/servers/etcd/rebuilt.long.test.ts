/**
 * A store that comes back at the same addresses without its data. Its cluster id is the same, and its revisions start
 * again.
 */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { etcd } from '../../../src/backends/etcd.ts'
import { etcdGuard, fenceOf } from '../../../src/fencing/index.ts'
import { createElection } from '../../../src/index.ts'
import { eventually, refusal } from '../../integration/loopback.ts'
import { EtcdEnsemble } from '../etcd.ts'

it('is reported by processes that knew it, and an observer shows no leader with an older token', async () => {
  const servers = await EtcdEnsemble.start({ folder: 'memory' })
  onTestFinished(() => servers.close())
  for (let count = 0; count < 20; count++) await servers.etcdctl('put', 'x', String(count))
  // The store that comes back has a lower Raft term than this one.
  await servers.first.kill()
  await servers.first.restart()
  const reported: string[] = []
  const electionOf = (id: string) => {
    const backend = etcd({
      endpoints: servers.addresses,
      ttlMs: 2000,
      onBackgroundFailure: ({ error }) => reported.push(String(error)),
    })
    onTestFinished(() => backend.close())
    return createElection({ name: 'job', backend, candidate: { id } })
  }
  const seen: string[] = []
  const abort = new AbortController()
  onTestFinished(() => abort.abort())
  void (async () => {
    for await (const state of electionOf('observer').observe({ signal: abort.signal }))
      seen.push(state.type === 'led' ? state.leader.id : state.type)
  })().catch(() => undefined)
  const election = electionOf('a')
  const first = await election.campaign()
  await eventually('the observer', () => (seen.at(-1) === 'a' ? true : undefined))

  await servers.first.kill()
  rmSync(join(servers.folder, servers.first.name, 'data'), { recursive: true })
  await servers.first.restart()
  await first.lost
  const second = await election.campaign({ signal: AbortSignal.timeout(30_000) })
  expect(second.token).toBeLessThan(first.token)
  expect(reported.filter((text) => text.includes('Set tokenBase to at least'))).not.toEqual([])
  await eventually('the observer to know that it knows nothing', () =>
    seen.at(-1) === 'unknown' ? true : undefined,
  )
  const deadline = performance.now() + second.remainingMs()
  await eventually('a renewal', () => (performance.now() > deadline && second.isValid()) || undefined)
  expect(second.tokenScope).not.toBe(first.tokenScope)
  const guard = etcdGuard({ endpoints: [`http://${servers.addresses[0]}`] })
  const write = [{ put: 'data', value: '1' }]
  await guard.write(fenceOf(second), write)
  expect((await refusal(() => guard.write(fenceOf(first), write))).code).toBe('CLUSTER_MISMATCH')
  // A process that starts now has no earlier revision to compare with. It uses the scope of the others.
  expect(await electionOf('late').current()).toMatchObject({ type: 'led', leader: { token: second.token } })
  await second.resign()
  expect((await electionOf('next').campaign()).tokenScope).toBe(second.tokenScope)
})

it('a leader loses when a restored store has the key of an earlier one', async () => {
  const servers = await EtcdEnsemble.start({ folder: 'memory' })
  onTestFinished(() => servers.close())
  const backend = etcd({ endpoints: servers.addresses, ttlMs: 120_000, onBackgroundFailure: () => undefined })
  onTestFinished(() => backend.close())
  await servers.etcdctl('put', 'job/earlier', 'a')
  const campaign = createElection({ name: 'job', backend }).campaign()
  await eventually('the second key', async () => {
    const keys = await servers.etcdctl('get', 'job/', '--prefix', '--keys-only')
    return keys.trim().split(/\s+/)[1]
  })
  const [data, copy] = [join(servers.folder, servers.first.name, 'data'), join(servers.folder, 'copy')]
  await servers.first.kill()
  cpSync(data, copy, { recursive: true })
  await servers.first.restart()
  await servers.etcdctl('del', 'job/earlier')
  const leadership = await campaign
  await servers.first.kill()
  rmSync(data, { recursive: true })
  cpSync(copy, data, { recursive: true })
  await servers.first.restart()
  expect(await leadership.lost).toBe('revoked')
})
