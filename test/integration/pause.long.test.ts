/** The whole process of a leader is stopped until its lease is over, as by a debugger or a machine without CPU time. */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { resolveTiming } from '../../src/lease/timing.ts'
import { CandidateProcess, embedded, monotonicMs } from '../chaos/candidate-process.ts'
import { leadershipsOf, verdictOn } from '../chaos/oracle.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

let stage: Loopback
let all: CandidateProcess[]
beforeEach(() => {
  stage = new Loopback()
  all = []
})
afterEach(async () => {
  // SIGKILL ends a stopped process too.
  for (const each of all) each.kill('SIGKILL')
  await Promise.all(all.map(({ ended }) => ended))
  await stage.close()
})

test.each(['time', 'token'] as const)(
  'a paused leader is replaced, learns of its loss first when it resumes, and can lead again (%s)',
  async (exclusivity) => {
    const peers = await peerTable('a', 'b', 'c')
    for (const self of Object.keys(peers)) {
      const backend = embedded('raft', { self, peers, dataDir: stage.dataDir(self), timing: 'fast' })
      const election = [{ name: 'billing', exclusivity }]
      all.push(new CandidateProcess({ id: self, backend, election, reportEveryMs: 1 }))
    }
    const first = await eventually('a leader', () => leadershipsOf(all).at(0))
    const paused = all.find(({ id }) => id === first.id)!
    await eventually(
      'every process to campaign',
      () => all.every((each) => each.told('ready').length > 0) || undefined,
    )

    paused.stop()
    const stoppedAtMs = monotonicMs()
    const second = await eventually('another leader', () =>
      leadershipsOf(all).find(({ from }) => from > first.from),
    )
    expect(second.id).not.toBe(first.id)
    const { leaseMs } = resolveTiming('fast')
    await eventually('the end of its lease', () => monotonicMs() - stoppedAtMs > leaseMs || undefined)
    const { length } = paused.lines
    const resumedAtMs = monotonicMs()
    paused.cont()
    const lost = await eventually('its loss', () => paused.told('lost').at(0))

    expect(lost).toMatchObject({ token: String(first.token), valid: false })
    expect(['expired', 'suspended', 'superseded', 'session-lost']).toContain(lost.reason)
    // It may have been stopped between the check of its lease and its report.
    const claims = paused.lines
      .slice(length)
      .filter((line) => line.is === 'valid' && line.token === lost.token && line.until > resumedAtMs)
    expect(claims).toEqual([])

    const third = await eventually('it leads again', () => {
      const newest = leadershipsOf(all).at(-1)!
      if (newest.id === first.id && newest.from > second.from) return newest
      all.find(({ id }) => id === newest.id)?.resign()
      return undefined
    })
    expect(third.token).toBeGreaterThan(second.token!)
    const { overlapMs, tokenRegressions } = verdictOn(leadershipsOf(all))
    expect([exclusivity === 'time' ? overlapMs : 0, tokenRegressions]).toEqual([0, 0])
    expect(all.flatMap((each) => each.told('refused'))).toEqual([])
  },
)
