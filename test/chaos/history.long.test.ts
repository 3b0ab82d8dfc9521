import { describe, expect, it } from 'vitest'
import type { Line } from './candidate-process.ts'
import { RealHistory } from './history.ts'

type Report = Extract<Line, { readonly election: string }>

const election = 'job'
const campaign = (at: number): Report => ({ is: 'campaign', election, at })
const led = (at: number, token: string, until: number): Report => ({
  is: 'led',
  election,
  scope: 's',
  at,
  since: at,
  token,
  until,
})
const lost = (at: number, token: string): Report => ({
  is: 'lost',
  election,
  at,
  token,
  reason: 'expired',
  valid: false,
  aborted: true,
})
const wrote = (since: number, at: number, token: string): Report => ({
  is: 'wrote',
  election,
  since,
  at,
  token,
  result: 'appended',
})

/** `reports`: by process. Returns the names of the violated claims. */
function violated(
  reports: Readonly<Record<string, readonly Report[]>>,
  mode: 'time' | 'token' = 'time',
): readonly string[] {
  const history = new RealHistory('raft', { [election]: mode })
  for (const [process, all] of Object.entries(reports)) {
    history.add(process, 1, 0, { type: 'started' })
    for (const report of all) history.add(process, 1, report.at, report)
  }
  history.check()
  return history.violations.map(({ invariant }) => invariant)
}

describe('the history of real processes', () => {
  it('accepts leaderships and writes that follow each other', () => {
    const a = [campaign(1), led(2, '1', 100), wrote(3, 4, '1'), lost(100, '1')]
    const b = [campaign(2), led(101, '2', 200), wrote(102, 103, '2')]
    expect(violated({ a, b })).toEqual([])
  })

  it('finds two leaders at once in time mode only', () => {
    const both = { a: [campaign(1), led(2, '1', 100)], b: [campaign(2), led(99, '2', 200)] }
    expect(violated(both)).toEqual(['exclusivity'])
    expect(violated(both, 'token')).toEqual([])
  })

  it('finds a token that was given twice', () => {
    const [a, b] = [2, 200].map((at) => [campaign(at - 1), led(at, '7', at + 50), lost(at + 50, '7')])
    expect(violated({ a: a ?? [], b: b ?? [] })).toEqual(['token-unique'])
  })

  it('finds a write that was accepted after the write of a newer leader', () => {
    const before = wrote(3, 9, '1')
    const stale = wrote(10, 11, '1')
    expect(violated({ a: [before], b: [wrote(5, 8, '2')] })).toEqual([])
    expect(violated({ a: [before, stale], b: [wrote(5, 8, '2')] })).toEqual(['stale-write'])
  })

  it('accepts a loss that was reported before the win', () => {
    expect(violated({ a: [campaign(1), lost(50, '1'), led(51, '1', 40), campaign(52)] })).toEqual([])
  })
})
