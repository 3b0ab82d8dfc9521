/** The errors of `backend.start()`, with real ports, folders and files. */
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createElection } from '../../src/index.ts'
import type { Backend, BackgroundFailure } from '../../src/contract/backend.ts'
import { bully } from '../../src/backends/bully.ts'
import { paxos } from '../../src/backends/paxos.ts'
import { raft } from '../../src/backends/raft.ts'
import { systemClock } from '../../src/system/clock.ts'
import { CandidateProcess, embedded } from '../chaos/candidate-process.ts'
import { eventually, Loopback, peerTable, portOf, refusal } from './loopback.ts'

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

/** Elects a leader once, so that the log has more than its first record. */
async function used(backend: Backend): Promise<bigint> {
  const election = createElection({ name: 'billing', backend })
  const { token } = await election.campaign()
  await election.close()
  return token
}

/** A cluster of one peer, stopped after it has elected. */
async function usedFolder() {
  const peers = await peerTable('a')
  const backend = await stage.peer(peers, 'a')
  const token = await used(backend)
  await backend.close()
  const log = join(stage.dataDir('a'), 'log')
  return { peers, log, token }
}

test('a port that another process uses is ADDRESS_IN_USE, and the folder is unlocked', async () => {
  const peers = await peerTable('a')
  const other = createServer()
  stage.atEnd(() => other.close())
  await new Promise<void>((resolve) => other.listen(portOf(peers['a']), '127.0.0.1', resolve))
  const error = await refusal(() => stage.peer(peers, 'a'))
  expect(error).toMatchObject({ code: 'ADDRESS_IN_USE', details: { address: peers['a'] } })
  expect(error.message).toMatch(/is this peer running already\? Stop it, or choose another port/)

  await new Promise((resolve) => other.close(resolve))
  await stage.peer(peers, 'a')
})

test('an election that is closed while its peer starts leaves the folder free', async () => {
  const peers = await peerTable('a')
  const dataDir = stage.dataDir('a')
  const election = createElection({ name: 'billing', backend: stage.backend({ self: 'a', peers, dataDir }) })
  const lock = join(dataDir, 'in-use.sock')
  election.campaign().catch(() => undefined)
  while (!existsSync(lock)) await setImmediate()
  await election.close()
  expect(existsSync(lock)).toBe(false)
})

test('peers that are closed leave no timer that keeps the process alive', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const [system, pending] = [systemClock(), new Set<object>()]
  const setTimer = system.setTimer.bind(system)
  const clock = Object.assign(system, {
    setTimer(delayMs: number, due: () => void) {
      const timer = setTimer(delayMs, () => (pending.delete(timer), due()))
      pending.add(timer)
      return { cancel: () => (pending.delete(timer), timer.cancel()) }
    },
  })
  const all = await Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id, { clock })))
  await used(all[0]!)
  for (const peer of all) await peer.close()
  expect(pending.size).toBe(0)
})

test('a start that failed for its port may be repeated on the same backend', async () => {
  const peers = await peerTable('a')
  const other = createServer()
  await new Promise<void>((resolve) => other.listen(portOf(peers['a']), '127.0.0.1', resolve))
  const backend = stage.backend({ peers, self: 'a', dataDir: stage.dataDir('a') })
  expect((await refusal(() => backend.start())).code).toBe('ADDRESS_IN_USE')
  await new Promise((resolve) => other.close(resolve))
  expect(await used(backend)).toBeGreaterThan(0n)
})

test('a folder that a running peer uses is DATA_DIR_IN_USE, also under another path', async () => {
  const peers = await peerTable('a', 'b')
  await stage.peer(peers, 'a')
  const dataDir = `${stage.dataDir('a')}/../a`
  const error = await refusal(() => stage.peer(peers, 'b', { dataDir }))
  expect(error).toMatchObject({ code: 'DATA_DIR_IN_USE', details: { dataDir: stage.dataDir('a') } })
  expect(error.message).toContain('Give each peer a directory of its own')
})

test.runIf(process.platform === 'linux').each(['peers', 'discover'])(
  'with %s, a folder that accepts no lock socket is reported once',
  async (option) => {
    const peers = await peerTable('a')
    const dataDir = stage.dataDir('a')
    mkdirSync(join(dataDir, 'in-use.sock', 'cannot be replaced'), { recursive: true })
    const failures: BackgroundFailure[] = []
    const own = { self: 'a', dataDir, onBackgroundFailure: (each: BackgroundFailure) => failures.push(each) }
    const listen = peers['a']!
    const backend =
      option === 'peers'
        ? raft({ ...own, peers })
        : raft({ ...own, discover: () => [listen], listen, cluster: 'billing', expect: 1, bootstrap: 'auto' })
    stage.atEnd(() => backend.close())
    await backend.start()
    expect(failures.filter(({ during }) => during === 'locking the data folder')).toHaveLength(1)
  },
)

test('a folder that another process uses is DATA_DIR_IN_USE until that process is dead, however it dies', async () => {
  const peers = await peerTable('a')
  const dataDir = stage.dataDir('a')
  const other = new CandidateProcess({
    id: 'a',
    election: 'job',
    backend: embedded('raft', { self: 'a', peers, dataDir, timing: 'fast' }),
  })
  stage.atEnd(() => other.ended)
  stage.atEnd(() => other.kill('SIGKILL'))
  await eventually('the other process', () => other.told('ready').at(0))
  const error = await refusal(() => stage.peer(peers, 'a'))
  expect(error).toMatchObject({ code: 'DATA_DIR_IN_USE', details: { dataDir } })
  expect(error.message).toContain('is this peer running already?')
  other.kill('SIGKILL')
  await other.ended
  await stage.peer(peers, 'a')
})

test('the folder of another peer, or of another cluster, is CLUSTER_MISMATCH and names both', async () => {
  const { peers, log } = await usedFolder()
  const before = readFileSync(log)
  const dataDir = stage.dataDir('a')
  const others = await peerTable('a', 'b')
  const otherCluster = await refusal(() => stage.peer(others, 'a', { dataDir }))
  expect(otherCluster.code).toBe('CLUSTER_MISMATCH')
  expect(otherCluster.message).toMatch(
    /holds the data of peer 'a' of cluster '[0-9a-f]{16}', not of peer 'a' of cluster '[0-9a-f]{16}'; give each peer/,
  )
  const otherPeer = await refusal(() =>
    stage.peer({ b: peers['a'] ?? '' }, 'b', { dataDir, cluster: stage.backend({ peers }).cluster }),
  )
  expect(otherPeer).toMatchObject({ code: 'CLUSTER_MISMATCH' })
  expect(otherPeer.message).toMatch(/peer 'a' of cluster .* not of peer 'b' of cluster/)
  expect(readFileSync(log)).toEqual(before)
})

test('an incomplete end of the log is cut off and reported, and tokens go on growing', async () => {
  const { peers, log, token } = await usedFolder()
  appendFileSync(log, 'MLOG')
  const again = await stage.peer(peers, 'a')
  expect(await used(again)).toBeGreaterThan(token)
  const repairs = again.failures.filter(({ during }) => during === 'recovery of the log (repaired)')
  expect(repairs).toMatchObject([{ error: { code: 'DATA_CORRUPT', details: { file: log } } }])
  expect(String(repairs[0]?.error)).toMatch(/interrupted and never acknowledged; \d+ bytes were discarded/)
})

test('one flipped bit anywhere in the log is DATA_CORRUPT, and the file stays unchanged', async () => {
  const { peers, log } = await usedFolder()
  const intact = readFileSync(log)
  // The header, the first group, the middle and the very last byte. None of them may count as an incomplete end.
  for (const at of [3, 30, intact.length >> 1, intact.length - 1]) {
    const flipped = Buffer.from(intact)
    flipped[at] = (flipped[at] ?? 0) ^ 4
    writeFileSync(log, flipped)
    const error = await refusal(() => stage.peer(peers, 'a'))
    expect(error).toMatchObject({ code: 'DATA_CORRUPT', details: { file: log, offset: expect.any(Number) } })
    expect(error.message).toMatch(/is damaged at byte \d+: .*must not vote.*keep the file/)
    expect(readFileSync(log)).toEqual(flipped)
    expect(readdirSync(stage.dataDir('a'))).toEqual(['log', 'log.size'])
  }
  writeFileSync(log, intact)
  await stage.peer(peers, 'a')
})

test.each([
  ['raft', raft],
  ['paxos', paxos],
  ['bully', bully],
] as const)(
  '%s: a peer whose log was cut back says so once, and starts over without data',
  async (_, engine) => {
    const [peers, dataDir, failures] = [await peerTable('a'), stage.dataDir('a'), [] as BackgroundFailure[]]
    const log = join(dataDir, 'log')
    const run = async (): Promise<bigint> => {
      const onBackgroundFailure = (failure: BackgroundFailure): number => failures.push(failure)
      const backend = engine({ peers, self: 'a', dataDir, timing: 'fast', onBackgroundFailure })
      stage.atEnd(() => backend.close())
      const token = await used(backend)
      await backend.close()
      return token
    }
    const before = await run()
    const { size } = statSync(log)
    truncateSync(log, size >> 1)
    const after = await run()
    expect(after).toBeGreaterThan(before)
    expect(statSync(`${log}.old`).size).toBe(size >> 1)
    expect(await run()).toBeGreaterThan(after)
    const reported = failures.filter(({ during }) => during === 'recovery of the log')
    expect(reported).toMatchObject([{ error: { code: 'DATA_CORRUPT', details: { file: log } } }])
    expect(String(reported[0]?.error)).toMatch(/its last \d+ bytes are lost, and votes may be forgotten/)
  },
)

test('an empty log without a mark is refused too, because it is not a new one', async () => {
  const { peers, log } = await usedFolder()
  writeFileSync(log, '')
  rmSync(`${log}.size`)
  expect((await refusal(() => stage.peer(peers, 'a'))).code).toBe('DATA_CORRUPT')
  expect(statSync(log).size).toBe(0)
})

test('an address that other machines can reach is INSECURE_LISTENER, unless an option allows it', async () => {
  const peers = await peerTable('a')
  const listen = `0.0.0.0:${portOf(peers['a'])}`
  const error = await refusal(() => stage.peer(peers, 'a', { listen }))
  expect(error).toMatchObject({ code: 'INSECURE_LISTENER', details: { address: listen } })
  expect(error.message).toMatch(/listen on 127\.0\.0\.1, or set `insecure: true` if the network is trusted/)
  const trusting = await stage.peer(peers, 'a', { listen, insecure: true })
  expect(await used(trusting)).toBeGreaterThan(0n)
})

test('an address of another machine cannot be listened on', async () => {
  const peers = { a: '192.0.2.1:7401' }
  const error = await refusal(() => stage.peer(peers, 'a', { insecure: true }))
  expect(error).toMatchObject({ code: 'INVALID_OPTIONS', details: { option: 'listen', value: peers.a } })
  expect(error.message).toContain('use an address of this machine')
})

test('a folder that cannot be created is named, with the reason', async () => {
  const peers = await peerTable('a')
  const file = join(stage.folder, 'a file')
  writeFileSync(file, '')
  const error = await refusal(() => stage.peer(peers, 'a', { dataDir: join(file, 'data') }))
  expect(error.code).toBe('INVALID_OPTIONS')
  expect(error.message).toMatch(
    /a file\/data cannot be used \(ENOTDIR.*a directory that this user may create/,
  )
})

test('a peer with a copied folder is refused beside the original, which goes on', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const [a, b] = [await stage.peer(peers, 'a'), await stage.peer(peers, 'b')]
  const token = await used(a)
  const copy = stage.dataDir('copy of a')
  mkdirSync(copy)
  copyFileSync(join(stage.dataDir('a'), 'log'), join(copy, 'log'))
  const [port] = Object.values(await peerTable('x'))
  const cuckoo = await stage.peer(peers, 'a', { dataDir: copy, listen: port })

  const says = /another process runs as peer 'a' on the same data.*never start a peer on it/
  const reported = await eventually('both sides to say so', () => {
    const here = b.failures.find(({ error }) => says.test(String(error)))
    const there = cuckoo.failures.find(({ error }) => says.test(String(error)))
    return here === undefined || there === undefined ? undefined : [here, there]
  })
  for (const { error } of reported) expect(error).toMatchObject({ code: 'DUPLICATE_ID' })
  expect(await used(b)).toBeGreaterThan(token)
})
