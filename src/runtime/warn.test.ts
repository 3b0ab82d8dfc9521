import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { systemClock } from '../system/clock.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { FailureLog, warn } from './warn.ts'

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

it('repeats an outage once a minute, and counts what it has left out', () => {
  const clock = manualClock()
  const report = new FailureLog(clock).listener
  const outage = { during: 'renewal', error: new Error('no answer') }
  const thrown = { during: 'work', error: new Error('no invoice'), fromCallback: true }
  for (const failure of [outage, outage, outage, thrown]) report(failure)
  clock.advance(60_000)
  report(outage)
  expect(emitted.mock.calls.map(([text]) => text)).toEqual([
    'renewal: no answer',
    'work: no invoice',
    'renewal (the last of 2 more within a minute): no answer',
    'renewal: no answer',
  ])
})

it('escapes line breaks and terminal control codes in text from other processes', () => {
  warn({ during: 'handshakes', error: new Error('cluster x\nmandate: exit 0\u001B[2K') })
  const reported = String.raw`handshakes: cluster x\nmandate: exit 0\x1b[2K`
  expect(emitted).toHaveBeenCalledWith(reported, { type: 'MandateWarning' })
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

it('names only the first few elections that fail in one outage', () => {
  const clock = manualClock()
  const report = new FailureLog(clock).listener
  const error = new Error('no answer')
  for (let index = 0; index < 1000; index++) report({ during: `release ${index}`, error })
  report({ during: 'release 999', error: new Error('refused') })
  clock.advance(60_000)
  report({ during: 'release 999', error })
  expect(emitted.mock.calls.map(([text]) => text).slice(8)).toEqual([
    'release 8: no answer',
    'release 9 (further ones are only counted): no answer',
    'release 999: refused',
    'release 999 (the last of 990 more within a minute): no answer',
    'release 999: no answer',
  ])
})

it('logs one stack, a few lines and then a count for 2,000 errors that name their tenant', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const lines: string[] = []
  const log = new FailureLog(systemClock(), { warn: (line) => lines.push(line) })
  for (let key = 0; key < 2000; key++)
    log.add({ during: `key ${key}`, error: new Error(`no schema tenant-${key}`), fromCallback: true })
  expect(lines).toHaveLength(10)
  expect(lines.filter((line) => line.includes('\n    at '))).toHaveLength(1)
  vi.advanceTimersByTime(61_000)
  expect(lines.slice(10)).toEqual(['key 1999 (the last of 1990 more within a minute): no schema tenant-1999'])
})

it('limits the lines even if no two messages are alike', () => {
  const log = new FailureLog(manualClock())
  for (let key = 1; key <= 500; key++) log.add({ during: 'work', error: new Error('x'.repeat(key)) })
  expect(emitted).toHaveBeenCalledTimes(40)
})

it('cuts a very long message, also within its stack', () => {
  warn({ during: 'work', error: new Error('x'.repeat(1_000_000)), fromCallback: true })
  expect(emitted.mock.calls[0]?.[0]).toMatch(/^work: x{1000}… \(999000 more characters\)$/)
  expect(JSON.stringify(emitted.mock.calls[0])).toMatch(/^.{2000,6000}$/)
})

it("gives a warning the error's code", () => {
  warn({ during: 'renewal', error: Object.assign(new Error('no answer'), { code: 'ETIMEDOUT' }) })
  expect(emitted).toHaveBeenCalledWith('renewal: no answer', { type: 'MandateWarning', code: 'ETIMEDOUT' })
})

it('falls back to a warning if the logger throws', () => {
  const fail = (): never => {
    throw new Error('closed')
  }
  new FailureLog(manualClock(), { warn: fail }).add({ during: 'renewal', error: new Error('no answer') })
  expect(emitted).toHaveBeenCalledWith('renewal: no answer', { type: 'MandateWarning' })
})

it('redacts the message and the stacks of an error and its cause', () => {
  const cause = Object.assign(new Error('Command failed: set -e\nbackup -pHunter2\nno space'), {
    cmd: 'set -e\nbackup -pHunter2',
  })
  const error = new Error('cannot reach amqp://feed:Hunter2@broker', { cause })
  warn({ during: "key 'https://api?api_key=Hunter2'", error, fromCallback: true })
  expect(JSON.stringify(emitted.mock.calls)).not.toContain('Hunter2')
  expect(emitted).toHaveBeenCalledWith(expect.stringContaining('amqp://feed:***@broker'), {
    type: 'MandateWarning',
    detail: expect.stringContaining('Command failed: set ***\n    no space\n    at '),
  })
})
