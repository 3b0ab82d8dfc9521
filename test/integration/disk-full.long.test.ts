/** A peer without space for its log. The kernel refuses the write as on a full disk (EFBIG, by a limit). */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { CandidateProcess, embedded } from '../chaos/candidate-process.ts'
import { leadershipsOf, verdictOn } from '../chaos/oracle.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

let stage: Loopback
let all: CandidateProcess[]
beforeEach(() => {
  stage = new Loopback()
  all = []
})
afterEach(async () => {
  for (const each of all) each.kill('SIGKILL')
  await Promise.all(all.map(({ ended }) => ended))
  await stage.close()
})

const name = 'billing'
const start = (peers: Readonly<Record<string, string>>, self: string, prefix?: string): CandidateProcess => {
  // Leaders resign often, so that the log grows.
  const election = [{ name, holdMs: 10 }]
  const backend = embedded('raft', { self, peers, dataDir: stage.dataDir(self), timing: 'fast' })
  const started = new CandidateProcess({ id: self, backend, election }, prefix)
  all.push(started)
  return started
}

test.skipIf(process.platform === 'win32')(
  'a peer without space reports DISK_FULL and loses its leaderships, and the others elect without it',
  async () => {
    const peers = await peerTable('a', 'b', 'c')
    // Blocks of 512 bytes (dash) or 1024 (bash).
    const full = start(peers, 'a', 'ulimit -f 32')
    const others = [start(peers, 'b'), start(peers, 'c')]
    const report = await eventually('the report', () =>
      full.told('failure').find(({ during }) => during === 'writing the log'),
    )
    expect(report.code).toBe('DISK_FULL')
    expect(report.message).toContain(
      `no room for the log in ${stage.dataDir('a')} (EFBIG); free some space and start`,
    )

    const newest = leadershipsOf(all).at(-1)
    await eventually('ten more leaderships', () => {
      const more = leadershipsOf(others).filter(({ from }) => from > (newest?.from ?? 0))
      return more.length >= 10 ? more : undefined
    })
    const refused = await eventually('the campaigns in its own process to be told', () =>
      full.told('refused').at(-1),
    )
    expect(refused).toMatchObject({ code: 'CLOSED', cause: 'DISK_FULL' })
    expect(refused.message).toMatch(/this peer stopped because of an error.*a full or broken disk/)
    expect(verdictOn(leadershipsOf(all))).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
    for (const each of others) expect(each.told('refused')).toEqual([])

    // There is space again.
    full.kill('SIGKILL')
    await full.ended
    const again = start(peers, 'a')
    await eventually('it leads in its turn', () => leadershipsOf([again]).at(0))
    expect(verdictOn(leadershipsOf(all))).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
  },
)

test.skipIf(process.platform === 'win32')(
  'a peer without space at its start reports DISK_FULL and ends',
  async () => {
    const peers = await peerTable('a')
    const full = start(peers, 'a', 'ulimit -f 0')
    expect(await full.ended).toBe(1)
    expect(full.told('failure')).toMatchObject([{ during: 'start', code: 'DISK_FULL' }])
    expect(full.told('failure')[0]?.message).toContain('free some space and start this peer again')
  },
)

test.skipIf(process.platform !== 'linux')(
  'a peer whose first log fits only in part reports DISK_FULL, and starts when there is space',
  async () => {
    const peers = await peerTable('a')
    const full = start(peers, 'a', 'prlimit --pid $$ --fsize=100:unlimited')
    expect(await full.ended).toBe(1)
    expect(full.told('failure')).toMatchObject([{ during: 'start', code: 'DISK_FULL' }])
    const again = start(peers, 'a')
    await eventually('it leads', () => leadershipsOf([again]).at(0))
  },
)
