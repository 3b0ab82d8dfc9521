import { describe, expect, it } from 'vitest'
import { contenders } from './contenders.ts'
import type { ComparedMode, ComparedRow } from './row.ts'
import { simulatedRow } from './simulated-row.ts'

const schedule = { peers: 3, timing: 'fast', seed: 1, trials: 3, idleMs: 2000, lossMs: 5000 } as const
const { leaseMs, electionTimeoutMs } = { leaseMs: 150, electionTimeoutMs: 300 }

async function rowOf(name: string, exclusivity: ComparedMode): Promise<ComparedRow> {
  const contender = contenders.find((one) => one.name === name && one.exclusivity.includes(exclusivity))
  if (contender === undefined) throw new Error(`no engine is called ${name}`)
  return simulatedRow(contender, exclusivity, schedule)
}

describe.concurrent('the same faults for every engine', () => {
  for (const { name } of contenders.filter(({ quorum }) => quorum)) {
    it(`${name}, time: no two leaders overlap, and a successor waits for the lease`, async () => {
      const row = await rowOf(name, 'time')
      expect(row.twoBelieversMs).toEqual({ total: 0, max: 0 })
      expect(row.failoverMs.crash.n).toBe(3)
      // The part of the lease that has passed before the crash is not waited for again: one heartbeat of 50 ms at most.
      expect(row.failoverMs.crash.min).toBeGreaterThan(leaseMs - 100)
      expect(row.failoverMs.gracefulStop.p50).toBeLessThan(leaseMs - 100)
      expect(row.idlePerSecond.messages).toBeGreaterThan(0)
    })

    it(`${name}, token: a crash gives evidence, a partition only silence`, async () => {
      const { failoverMs } = await rowOf(name, 'token')
      expect(failoverMs.crash.p50).toBeLessThan(leaseMs - 100)
      expect(failoverMs.silentPartition.min).toBeGreaterThan(failoverMs.crash.p50 ?? 0)
      expect(failoverMs.silentPartition.p50).toBeLessThan(leaseMs + 2 * electionTimeoutMs)
    })
  }

  it('bully without a quorum: an isolated leader goes on, and one of the two stops after its return', async () => {
    const row = await rowOf('bully', 'none')
    expect(row).toMatchObject({ engine: 'bully', quorum: false, exclusivity: 'none' })
    const { crash, silentPartition, gracefulStop } = row.failoverMs
    expect(crash.p50).toBeLessThan(leaseMs - 100)
    expect(gracefulStop.p50).toBeLessThan(leaseMs - 100)
    expect(silentPartition.min).toBeGreaterThan(leaseMs - 100)
    // As long as each isolation, and a little longer, because the two must connect first.
    expect(row.twoBelieversMs.max).toBeGreaterThan(leaseMs)
    expect(row.twoBelieversMs.max).toBeLessThan(6 * leaseMs)
  })

  it('a change of the leader needs no disk write with Paxos, and one with Raft', async () => {
    const [paxos, raft] = await Promise.all([rowOf('paxos', 'time'), rowOf('raft', 'time')])
    expect(paxos.perFailover.diskWrites).toBe(0)
    expect(raft.perFailover.diskWrites).toBeGreaterThan(0)
  })

  it('the same seed gives the same row, and another seed another one', async () => {
    const [paxos] = contenders.filter(({ name }) => name === 'paxos')
    if (paxos === undefined) throw new Error('no paxos')
    const play = (seed: number) => simulatedRow(paxos, 'token', { ...schedule, seed })
    const [one, again, other] = [await play(7), await play(7), await play(8)]
    expect(again).toEqual(one)
    expect(other).not.toEqual(one)
  })
})

it('an interruption ends a row that is under way', async () => {
  const stop = new AbortController()
  const row = simulatedRow(contenders[0]!, 'time', schedule, stop.signal)
  // A signal arrives through the event loop, as a timer does.
  setTimeout(() => stop.abort(new Error('interrupted')))
  await expect(row).rejects.toThrow('interrupted')
})
