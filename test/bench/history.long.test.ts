/** The figures that the benches calculate from the records of all processes. They must show every broken promise. */
import { describe, expect, it } from 'vitest'
import { overlapMs, spansOf, tokenRegressions } from '../../bench/failover/history.mjs'

const record = (at: number, pid: number, event: string, token = '', untilMs?: number) => ({
  at,
  pid,
  id: `p${pid}`,
  event,
  token,
  ...(untilMs !== undefined && { untilMs }),
})

describe('two leaders at once', () => {
  it('count from the later beginning to the earlier end, including renewals', () => {
    const spans = spansOf([
      record(0, 1, 'elected', '5', 100),
      record(50, 1, 'valid', '5', 150),
      record(120, 2, 'elected', '6', 220),
    ])
    expect(overlapMs(spans)).toBe(30)
  })

  it('end with the loss or the exit of a process, not with its deadline', () => {
    const lost = [record(0, 1, 'elected', '5', 150), record(90, 1, 'lost', '5')]
    const killed = [record(0, 1, 'elected', '5', 150), record(110, 1, 'exit')]
    const next = record(120, 2, 'elected', '6', 220)
    expect(overlapMs(spansOf([...lost, next]))).toBe(0)
    expect(overlapMs(spansOf([...killed, next]))).toBe(0)
  })

  it('ignore a renewal that was reported after the loss', () => {
    const spans = spansOf([
      record(0, 1, 'elected', '5', 150),
      record(90, 1, 'lost', '5'),
      record(91, 1, 'valid', '5', 240),
      record(120, 2, 'elected', '6', 220),
    ])
    expect(overlapMs(spans)).toBe(0)
  })

  it('do not depend on the order of the lines', () => {
    const spans = spansOf([record(120, 2, 'elected', '6', 220), record(0, 1, 'elected', '5', 150)])
    expect(overlapMs(spans)).toBe(30)
  })
})

describe('tokens', () => {
  it('are counted if they are not above all earlier ones, compared as numbers', () => {
    const tokens = ['9', '10', '10', '8', '11']
    const spans = spansOf(tokens.map((token, index) => record(index, index, 'elected', token, index)))
    expect(tokenRegressions(spans)).toBe(2)
  })
})
