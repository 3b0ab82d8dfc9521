import { describe, expect, it } from 'vitest'
import type { CandidateProcess, Line } from './candidate-process.ts'
import { judge, leadershipsOf } from './oracle.ts'

/** A candidate with these reports. */
function candidate(pid: number, ...lines: readonly Line[]): CandidateProcess {
  const told = (is: string): readonly Line[] => lines.filter((line) => line.is === is)
  return { pid, id: `c${pid}`, told } as unknown as CandidateProcess
}
const election = 'job'
const led = (token: string, at: number, until: number): Line => ({
  is: 'led',
  election,
  scope: 's',
  token,
  at,
  since: at,
  until,
})
const valid = (token: string, at: number, until: number): Line => ({
  is: 'valid',
  election,
  token,
  at,
  until,
})
const lost = (token: string, at: number, reason = 'expired'): Line => ({
  is: 'lost',
  election,
  token,
  at,
  reason,
  valid: false,
  aborted: true,
})

describe('the oracle', () => {
  it('accepts leaderships that follow each other', () => {
    const first = candidate(1, led('1', 0, 100), valid('1', 50, 150), lost('1', 150))
    const verdict = judge([first, candidate(2, led('2', 150, 250))])
    expect(verdict).toEqual({ overlapMs: 0, operatorOverlapMs: 0, leaderships: 2, tokenRegressions: 0 })
  })

  it('counts a leadership to the end of its lease if its process died before', () => {
    const all = [candidate(1, led('1', 0, 100)), candidate(2, led('2', 60, 200))]
    expect(judge(all).overlapMs).toBe(40)
  })

  it('counts a leadership to its loss if the lease was renewed after that', () => {
    const late = candidate(1, led('1', 0, 100), valid('1', 300, 400), lost('1', 350))
    expect(leadershipsOf([late])[0]?.until).toBe(350)
    expect(judge([late, candidate(2, led('2', 320, 500))]).overlapMs).toBe(30)
  })

  it('counts overlaps that an operator caused separately', () => {
    const revoked = candidate(1, led('1', 0, 100), lost('1', 52, 'revoked'))
    const verdict = judge([revoked, candidate(2, led('2', 50, 150))])
    expect([verdict.overlapMs, verdict.operatorOverlapMs]).toEqual([0, 2])
  })

  it('counts a foreign program that leads at the same time', () => {
    const foreign = [{ pid: 9, id: 'etcdctl', from: 90, until: 200 }]
    expect(judge([candidate(1, led('1', 0, 100))], foreign).overlapMs).toBe(10)
  })

  it('counts a token that does not grow', () => {
    expect(judge([candidate(1, led('7', 0, 10)), candidate(2, led('7', 20, 30))]).tokenRegressions).toBe(1)
  })

  it('distinguishes the elections of a process', () => {
    const other = { ...led('1', 5, 10), election: 'other' } as Line
    expect(leadershipsOf([candidate(1, led('1', 0, 100), other)], 'other')).toMatchObject([
      { from: 5, until: 10 },
    ])
  })
})
