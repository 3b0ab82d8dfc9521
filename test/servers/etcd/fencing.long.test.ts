import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { etcd } from '../../../src/backends/etcd.ts'
import { etcdGuard, fenceOf } from '../../../src/fencing/index.ts'
import { createElection } from '../../../src/index.ts'
import { eventually, refusal } from '../../integration/loopback.ts'
import { EtcdEnsemble } from '../etcd.ts'

const program = fileURLToPath(new URL('./fixtures/writer.mjs', import.meta.url))
const ends: (() => unknown)[] = []
let servers: EtcdEnsemble
let address = ''

beforeAll(async () => {
  servers = await EtcdEnsemble.start({ folder: 'memory' })
  address = servers.addresses[0] ?? ''
})

afterAll(async () => {
  for (const end of ends) await end()
  await servers.close()
})

function candidate(name: string, id: string, tokenBase = 0n) {
  const backend = etcd({ endpoints: [address], ttlMs: 2000, tokenBase, onBackgroundFailure: () => undefined })
  ends.push(() => backend.close())
  return createElection({ name, backend, candidate: { id } })
}

const guard = () => etcdGuard({ endpoints: [`http://${address}`] })

it('a leader that was paused past its lease cannot write, and its successor can', async () => {
  const child = spawn(process.execPath, [program, address, 'paused'], { stdio: ['pipe', 'pipe', 'inherit'] })
  ends.push(() => child.kill('SIGKILL'))
  const reported: string[] = []
  createInterface({ input: child.stdout }).on('line', (line) => reported.push(line))
  await eventually('the child to lead', () => reported.includes('leads') || undefined)
  child.stdin.write('first\n')
  await eventually('a write', () => reported.includes('wrote first') || undefined)

  child.kill('SIGSTOP')
  const next = await candidate('paused', 'next').campaign()
  await guard().write(fenceOf(next), [{ put: 'ledger', value: 'second' }])
  child.kill('SIGCONT')
  child.stdin.write('third\n')
  await eventually('an answer', () => reported[2])
  expect(reported).toEqual(['leads', 'wrote first', 'refused LEADERSHIP_LOST'])
  expect(await servers.etcdctl('get', 'ledger', '--print-value-only')).toBe('second')
})

it('a leader that resigned cannot write, and the writes of one call succeed or fail together', async () => {
  const leadership = await candidate('resigned', 'a').campaign()
  const fence = fenceOf(leadership)
  const { write } = guard()
  const { revision } = await write(fence, [
    { put: 'x', value: '1' },
    { put: 'y', value: new Uint8Array([50]) },
  ])
  expect(revision).toBeGreaterThan(fence.token)
  await write(fence, [{ delete: 'x' }])
  expect(await servers.etcdctl('get', 'x')).toBe('')
  expect(await servers.etcdctl('get', 'y', '--print-value-only')).toBe('2')
  await leadership.resign()
  expect((await refusal(() => write(fence, [{ put: 'y', value: '3' }]))).code).toBe('LEADERSHIP_LOST')
  expect(await servers.etcdctl('get', 'y', '--print-value-only')).toBe('2')
})

it('an old token stays refused if its process leads again under the same lease', async () => {
  const backend = etcd({ endpoints: [address] })
  ends.push(() => backend.close())
  // This one keeps the session open.
  await createElection({ name: 'other', backend }).campaign()
  const election = createElection({ name: 'again', backend })
  const { write, condition } = guard()
  const first = await election.campaign()
  const { key } = await condition(fenceOf(first))
  await first.resign()
  const second = await election.campaign()
  expect((await condition(fenceOf(second))).key).toBe(key)
  await write(fenceOf(second), [{ put: 'turn', value: 'second' }])
  const late = write(fenceOf(first), [{ put: 'turn', value: 'first' }])
  await expect(late).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
  expect(await servers.etcdctl('get', 'turn', '--print-value-only')).toBe('second')
})

it('a token base is subtracted, and a token of another scope is refused', async () => {
  const leadership = await candidate('based', 'a', 1_000_000n).campaign()
  const fence = fenceOf(leadership)
  const based = etcdGuard({ endpoints: [`http://${address}`], tokenBase: 1_000_000n })
  await based.write(fence, [{ put: 'based', value: '1' }])
  const { key, createRevision } = await based.condition(fence)
  expect(key).toMatch(/^based\/[0-9a-f]+$/)
  expect(createRevision).toBe(fence.token - 1_000_000n)
  const foreign = { ...fence, scope: '42' }
  expect((await refusal(() => guard().write(foreign, [{ put: 'based', value: '2' }]))).code).toBe(
    'CLUSTER_MISMATCH',
  )
  expect(await servers.etcdctl('get', 'based', '--print-value-only')).toBe('1')
})

it('distinguishes a refused write from one that may have taken effect', async () => {
  const fence = fenceOf(await candidate('refusing', 'a').campaign())
  const { write } = guard()
  const refusalOf = async (writes: Parameters<typeof write>[1]): Promise<string> =>
    (await refusal(() => write(fence, writes))).code
  const value = 'x'
  const many = Array.from({ length: 129 }, (_, index) => ({ put: `d/${index}`, value }))
  expect(await refusalOf(many)).toBe('LIMIT_EXCEEDED')
  expect(await refusalOf([{ put: 'd', value: value.repeat(2 ** 21) }])).toBe('LIMIT_EXCEEDED')
  expect(await refusalOf([many[0]!, many[0]!])).toBe('INVALID_OPTIONS')
  expect(await refusalOf([{ put: '', value }])).toBe('INVALID_OPTIONS')
  expect(await servers.etcdctl('get', '--prefix', 'd')).toBe('')
})

it('a user is ignored if access control is disabled, as in the backend', async () => {
  const fence = fenceOf(await candidate('user', 'a').campaign())
  const withUser = etcdGuard({ endpoints: [`http://${address}`], user: 'app', password: 'x' })
  expect((await withUser.write(fence, [{ put: 'by-user', value: '1' }])).revision).toBeGreaterThan(
    fence.token,
  )
})

it('lists the failures if no server answers', async () => {
  const leadership = await candidate('nobody', 'a').campaign()
  const nowhere = etcdGuard({ endpoints: ['http://127.0.0.1:1'] })
  expect((await refusal(() => nowhere.write(fenceOf(leadership), []))).message).toContain(
    'http://127.0.0.1:1 (',
  )
  expect((await refusal(() => etcdGuard({ endpoints: ['127.0.0.1:1'] }))).code).toBe('INVALID_OPTIONS')
})
