import { expect, test } from 'vitest'
import { parse } from '../../test/support/backend-descriptions.ts'
import { defaultLeaseMs, leaseTimes } from './kinds.ts'
import { backendFrom } from './backend-from.ts'

const left = (url: string, leaseMs: number) => leaseTimes(parse(url), leaseMs).leastRemainingMs
const takeover = (url: string, leaseMs: number) => leaseTimes(parse(url), leaseMs).takeoverMs
const used = (url: string, leaseMs: number) => leaseTimes(parse(url), leaseMs).usedMs

test('computes how much of a lease is left just before it is renewed', () => {
  // A lease is renewed after each third, and a Consul check after each quarter.
  expect(left('etcd://h', 6000)).toBeLessThan(4000)
  expect(left('consul://h', 9000)).toBeLessThan(6000)
  expect(left('consul://h', 60_000)).toBe(36_000)
  expect(left('consul://h?check=4s', 4000)).toBeLessThan(3000)
  // Even with a long check, the session itself is renewed after each third.
  expect(left('consul://h?ttl=10s&check=10s', 10_000)).toBeLessThan(6667)
})

test('counts twice the TTL plus the lock delay for the slowest takeover on Consul', () => {
  expect(takeover('consul://h', 10_000)).toBe(21_000)
  expect(takeover('consul://h?ttl=20s&lock-delay=0s', 15_000)).toBe(30_000)
  // The agent died with its machine, so nothing reports that the check fails.
  expect(takeover('consul://h?check=3s', 3000)).toBe(20_750)
  expect(takeover('etcd://h', 5000)).toBe(5000)
})

test('a leader on Kubernetes gives up at its renew deadline, before its lease is over', () => {
  expect(used('k8s://', 15_000)).toBe(10_000)
  expect(used('k8s://', 6000)).toBe(4000)
  // A third of the deadline passes until a renewal, and a third may pass until its answer.
  expect(left('k8s://', 15_000)).toBeCloseTo(3333.33, 1)
  expect(used('etcd://h', 6000)).toBe(6000)
})

test('provides extra timing figures only for backends that have them', () => {
  const calm = parse('k8s://?preset=calm')
  expect(defaultLeaseMs(calm)).toBe(137_000)
  expect(leaseTimes(calm, 137_000).figures).toMatchObject({
    leaseMs: 137_000,
    renewDeadlineMs: 107_000,
    retryMs: 26_000,
  })
  expect(leaseTimes(parse('etcd://h'), 5000).figures).toEqual({})
})

test.each(['raft', 'paxos', 'bully'])(
  "a %s peer that only votes adopts the candidates' lease",
  async (engine) => {
    const leaseOf = async (leaseMs: number, onlyVotes: boolean): Promise<number> => {
      const context = { onBackgroundFailure: () => undefined, warn: () => undefined, leaseMs, onlyVotes }
      const backend = await backendFrom(parse(`${engine}://a@127.0.0.1:1`), context)
      await backend.close()
      return backend.timing.leaseMs
    }
    expect([await leaseOf(15_000, true), await leaseOf(500, true), await leaseOf(15_000, false)]).toEqual([
      15_000, 1000, 1000,
    ])
  },
)

test("a slow heartbeat leaves less of a lease, and raises the peers' lease", async () => {
  expect(left('raft://a@127.0.0.1:7401?timing=calm', 3000)).toBe(2400)
  const slow = parse('raft://a@127.0.0.1:7401?heartbeat=500ms&election-timeout=2s-4s')
  const backend = await backendFrom(slow, { onBackgroundFailure: () => undefined, warn: () => undefined })
  expect(backend.timing.leaseMs).toBe(5000)
  await backend.close()
})
