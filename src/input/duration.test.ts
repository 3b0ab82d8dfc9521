import { expect, it } from 'vitest'
import { parseDuration } from './duration.ts'

it.each([
  ['7d', 168],
  ['1.5d', 36],
  ['1d12h', 36],
  ['24d20h', 596],
])('%s is %i hours', (text, hours) => {
  expect(parseDuration(text)).toEqual({ ok: true, value: hours * 3_600_000 })
})

it('rejects more days than a timer can wait', () => {
  expect(parseDuration('25d')).toEqual({ ok: false, problem: expect.stringContaining('at most 596h') })
})
