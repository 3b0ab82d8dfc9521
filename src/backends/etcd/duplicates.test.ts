import { expect, it } from 'vitest'
import type { EtcdCluster } from './cluster.ts'
import { refuseDuplicate } from './duplicates.ts'
import type { Queue } from './requests.ts'

const LEASE_MS = 9000

/** Runs the duplicate check against another key with the id 'a', whose lease is renewed at the given times. */
function watch(renewalsMs: readonly number[]): Promise<void> {
  let nowMs = 0
  const other = { key: Buffer.from('e/1'), value: Buffer.from('a'), lease: 1n, createRevision: 1n }
  const leftMs = (): number => (renewalsMs.findLast((ms) => ms <= nowMs) ?? 0) + LEASE_MS - nowMs
  const server = {
    kv: { range: () => ({ kvs: [other] }) },
    lease: { leaseTimeToLive: () => ({ TTL: BigInt(Math.floor(leftMs() / 1000)) }) },
  }
  const cluster = {
    call: (request: (to: typeof server) => unknown) => request(server),
    clock: { monotonicMs: () => nowMs },
    pause: (ms: number) => (nowMs += ms),
  } as unknown as EtcdCluster
  const queue = { all: [other] } as unknown as Queue
  return refuseDuplicate({ cluster, candidateId: 'a', key: 'e/2' }, queue, new AbortController().signal)
}

it('rejects an id whose other lease keeps being renewed', async () => {
  await expect(watch([3000, 6000, 9000])).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
})

it.each([[[]], [[5000]]])(
  'waits for the other lease to expire if it is renewed only at %j ms',
  async (renewalsMs) => {
    await expect(watch(renewalsMs)).resolves.toBeUndefined()
  },
)
