import { cpSync, renameSync, rmSync } from 'node:fs'
import { afterEach, expect, it } from 'vitest'
import type { RaftBackend } from '../../src/backends/raft.ts'
import { CandidateProcess, embedded } from '../chaos/candidate-process.ts'
import { leadershipsOf, verdictOn } from '../chaos/oracle.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

let stage: Loopback
afterEach(() => stage.close())

it.each(['raft', 'paxos', 'bully'] as const)(
  '%s: peers that lost their folders never elect a leader beside one that is alive, and tokens rise',
  async (engine) => {
    stage = new Loopback()
    const peers = await peerTable('a', 'b', 'c')
    const everybody: CandidateProcess[] = []
    const now = new Map<string, CandidateProcess>()
    const start = (self: string): void => {
      const backend = embedded(engine, { self, peers, dataDir: stage.dataDir(self), timing: 'default' })
      const started = new CandidateProcess({ id: self, backend, election: 'job' })
      everybody.push(started)
      now.set(self, started)
      stage.atEnd(() => {
        started.kill('SIGKILL')
        return started.ended
      })
    }
    const nextLeader = async (): Promise<string> => {
      const { length } = leadershipsOf(everybody)
      return eventually('the next leader', () => leadershipsOf(everybody)[length]?.id)
    }
    for (const id of Object.keys(peers)) start(id)
    let leader = await nextLeader()
    // The leader survives twice. Then its folder is lost, too.
    for (const isSpared of [true, true, false]) {
      const others = Object.keys(peers).filter((id) => id !== leader)
      const lost = isSpared ? others : [leader, ...others.slice(1)]
      for (const id of lost) now.get(id)?.kill('SIGKILL')
      for (const id of lost) {
        await now.get(id)?.ended
        rmSync(stage.dataDir(id), { recursive: true })
        start(id)
      }
      leader = await nextLeader()
    }
    expect(verdictOn(leadershipsOf(everybody))).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
  },
  120_000,
)

it('a peer with a restored folder is refused at every start, and one with the newest folder is accepted', async () => {
  stage = new Loopback()
  const peers = await peerTable('a', 'b', 'c')
  const [a, c] = [await stage.peer(peers, 'a'), await stage.peer(peers, 'c')]
  const problemOfB = async (peer: RaftBackend, self: string): Promise<string | null> => {
    const { answers } = await peer.status({ timeoutMs: 1000 })
    const reported = answers.find((one) => one.peer === self)?.peers.find(({ id }) => id === 'b')
    if (reported === undefined) return 'no answer'
    return reported.reachable ? null : (reported.problem ?? 'unreachable')
  }
  const bothSay = (what: string, holds: (problem: string | null) => boolean) =>
    eventually(what, async () => {
      const problems = [await problemOfB(a, 'a'), await problemOfB(c, 'c')]
      return problems.every(holds) ? true : undefined
    })
  const startAndStop = async (): Promise<void> => {
    const b = await stage.peer(peers, 'b')
    await bothSay('b is in', (problem) => problem === null)
    await b.close()
  }
  await startAndStop()
  const backup = `${stage.dataDir('b')} of yesterday`
  cpSync(stage.dataDir('b'), backup, { recursive: true })
  await startAndStop()
  await startAndStop()
  const itsOwn = `${stage.dataDir('b')} put away`
  renameSync(stage.dataDir('b'), itsOwn)
  renameSync(backup, stage.dataDir('b'))

  for (let start = 2; start <= 40; start++) {
    const b = await stage.peer(peers, 'b')
    // Starts below the known number, at it, above it, and so far above it that the known one is not in the handshake.
    if ([2, 3, 4, 20, 40].includes(start)) {
      const refusal = 'does not continue from start'
      await bothSay(refusal, (problem) => problem?.includes(refusal) === true)
    }
    await b.close()
  }
  rmSync(stage.dataDir('b'), { recursive: true })
  renameSync(itsOwn, stage.dataDir('b'))
  await startAndStop()
}, 240_000)
