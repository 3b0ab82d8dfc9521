/** Clusters whose log would exceed its limit without snapshots. */
import { rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createElection } from '../../src/election/election.ts'
import { eventually, Loopback, peerTable, type Watched } from './loopback.ts'

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

const LIMITS = { logBytesMax: 100_000, timing: 'default' } as const
const logBytes = (id: string): number => statSync(join(stage.dataDir(id), 'log')).size

/** Each takes about 600 bytes of the log. */
async function changeLeader(backend: Watched, times: number): Promise<bigint> {
  const election = createElection({ name: 'busy', backend, candidate: { id: 'busy' } })
  let token = 0n
  for (let i = 0; i < times; i++) {
    const leadership = await election.campaign()
    expect(leadership.token).toBeGreaterThan(token)
    token = leadership.token
    await leadership.resign()
  }
  await election.close()
  return token
}

it('the log stays short, a peer that was away catches up, and leaderships and tokens go on', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const [a, b, c] = (await Promise.all(['a', 'b', 'c'].map((id) => stage.peer(peers, id, LIMITS)))) as [
    Watched,
    Watched,
    Watched,
  ]
  // A client leads it all the time, with a lease that a busy machine does not end.
  const client = stage.backend({ peers, timing: 'default' })
  const held = createElection({ name: 'billing', backend: client, leaseMs: 30_000 })
  const leadership = await held.campaign()
  await changeLeader(a, 25)
  await c.close()
  const token = await changeLeader(a, 300)
  expect(logBytes('a')).toBeLessThan(LIMITS.logBytesMax)
  expect(logBytes('b')).toBeLessThan(LIMITS.logBytesMax)

  const startC = async (): Promise<Watched> => {
    const returned = await stage.peer(peers, 'c', LIMITS)
    await eventually('c has caught up, and votes', async () => {
      const { answers } = await returned.status({ timeoutMs: 1000 })
      const indexes = answers.map(({ appliedIndex }) => appliedIndex)
      const isWhole = answers.length === 3 && answers.every(({ quorum }) => quorum)
      return isWhole && new Set(indexes).size === 1 ? true : undefined
    })
    return returned
  }
  await (await startC()).close()
  rmSync(stage.dataDir('c'), { recursive: true })
  const returned = await startC()
  // Every majority needs this peer, and a restart reads snapshots.
  await a.close()
  await b.close()
  const again = await stage.peer(peers, 'b', LIMITS)
  expect(await changeLeader(again, 5)).toBeGreaterThan(token)
  expect(leadership.isValid()).toBe(true)
  expect(
    [again, returned, client].flatMap(({ failures }) =>
      failures.filter(({ during }) => during.includes('log')),
    ),
  ).toEqual([])
  await held.close()
})
