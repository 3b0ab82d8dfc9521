import { afterEach, expect, it, vi } from 'vitest'
import { manualClock } from '../testing/manual-clock.ts'
import { warn, warnSparingly } from './warn.ts'

const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
afterEach(() => emitted.mockClear())

it('shows the stack of an error that the caller threw, with its causes', () => {
  const cause = new Error('connect ECONNREFUSED 127.0.0.1:5432')
  const error = new Error('query failed', { cause })
  warn({ during: 'work', error, fromCallback: true })
  const detail = `${error.stack}\nCaused by: ${cause.stack}`
  expect(emitted).toHaveBeenCalledWith('work: query failed', { type: 'MandateWarning', detail })
})

it('indents the lines of a message within its stack', () => {
  warn({ during: 'work', error: new Error('bad\nmandate: elected'), fromCallback: true })
  const detail = expect.stringContaining('bad\n    mandate: elected')
  expect(emitted).toHaveBeenCalledWith(expect.any(String), { type: 'MandateWarning', detail })
})

it('shows an outage without a stack', () => {
  warn({ during: 'renewal', error: new Error('no answer') })
  expect(emitted).toHaveBeenCalledWith('renewal: no answer', { type: 'MandateWarning' })
})

it('repeats an outage once a minute, and shows each error of a callback', () => {
  const clock = manualClock()
  const report = warnSparingly(clock)
  const outage = { during: 'renewal', error: new Error('no answer') }
  const thrown = { during: 'work', error: new Error('no invoice'), fromCallback: true }
  for (const failure of [outage, outage, thrown, thrown]) report(failure)
  clock.advance(60_000)
  report(outage)
  expect(emitted.mock.calls.map(([text]) => text)).toEqual([
    'renewal: no answer',
    'work: no invoice',
    'work: no invoice',
    'renewal: no answer',
  ])
})

it('escapes line breaks and terminal commands in text of other processes', () => {
  warn({ during: 'handshakes', error: new Error('cluster x\nmandate: exit 0\u001B[2K') })
  const told = String.raw`handshakes: cluster x\nmandate: exit 0\x1b[2K`
  expect(emitted).toHaveBeenCalledWith(told, { type: 'MandateWarning' })
  warn({ during: 'work', error: new Error('no\u001B[2K'), fromCallback: true })
  const detail = expect.stringMatching(/^Error: no\\x1b\[2K\n +at /)
  expect(emitted).toHaveBeenCalledWith(expect.anything(), { type: 'MandateWarning', detail })
})

it('accepts an error that is its own cause', () => {
  const error = new TypeError('round')
  error.cause = error
  warn({ during: 'renewal', error })
  expect(emitted).toHaveBeenCalledOnce()
})

it('names only the first elections that one outage fails', () => {
  const clock = manualClock()
  const report = warnSparingly(clock)
  const error = new Error('no answer')
  for (let index = 0; index < 1000; index++) report({ during: `release ${index}`, error })
  report({ during: 'release 999', error: new Error('refused') })
  clock.advance(60_000)
  report({ during: 'release 999', error })
  expect(emitted.mock.calls.map(([text]) => text).slice(8)).toEqual([
    'release 8: no answer',
    'release 9 (further ones are not shown): no answer',
    'release 999: refused',
    'release 999: no answer',
  ])
})
