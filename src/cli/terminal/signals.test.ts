import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SignalInbox } from './signals.ts'
import type { SignalListener } from './signals.ts'

/** Emits a signal event as Node.js would, without signalling the test's own process. */
const send = (signal: NodeJS.Signals): boolean => process.emit(signal)
/** SIGPIPE keeps its listeners. Without the last one it would kill this worker when a later test writes to a closed socket. */
const handled = [
  'SIGTERM',
  'SIGINT',
  'SIGHUP',
  'SIGQUIT',
  'SIGUSR1',
  'SIGUSR2',
  'SIGWINCH',
  'SIGCONT',
  'SIGTSTP',
  'SIGTTIN',
  'SIGTTOU',
] as const
let before: Map<NodeJS.Signals, readonly (() => void)[]>
let reported: string[]
let hasCommand: boolean

const listener: SignalListener = {
  forward: (signal, reach) => void reported.push(`${signal} to the ${reach}`),
  notSuspended: () => void reported.push('not suspended'),
  stop: (signal) => void reported.push(`stop ${signal}`),
  killNow: () => void reported.push('hurry'),
  hasCommand: () => hasCommand,
}

beforeEach(() => {
  before = new Map(handled.map((signal) => [signal, process.listeners(signal) as (() => void)[]]))
  // The test runner's own handlers must not receive the signals of the tests.
  for (const signal of handled) process.removeAllListeners(signal)
  reported = []
  hasCommand = true
})
afterEach(() => {
  vi.restoreAllMocks()
  for (const [signal, listeners] of before) {
    process.removeAllListeners(signal)
    for (const each of listeners) process.on(signal, each)
  }
})

test('a signal that arrives before the listener is attached is still delivered', () => {
  const inbox = new SignalInbox()
  send('SIGTERM')
  inbox.attach(listener)
  expect(reported).toEqual(['stop SIGTERM'])
})

test("a second TERM or INT forces the stop, unless it is npm's immediate repetition", () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(1000)
  new SignalInbox().attach(listener)
  send('SIGINT')
  now.mockReturnValue(1010)
  send('SIGINT')
  expect(reported).toEqual(['stop SIGINT'])
  now.mockReturnValue(1200)
  send('SIGINT')
  expect(reported).toEqual(['stop SIGINT', 'hurry'])
})

test('TERM after INT stops at once, because a different signal is never an accidental repetition', () => {
  new SignalInbox().attach(listener)
  send('SIGINT')
  send('SIGTERM')
  expect(reported).toEqual(['stop SIGINT', 'hurry'])
})

const NO_TERMINAL = { isOpen: () => false }

test.for([
  ['command', ['SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGTSTP', 'SIGTTIN', 'SIGTTOU']],
  ['group', ['SIGQUIT', 'SIGWINCH', 'SIGCONT']],
] as const)('without a terminal, the %s gets %j', ([reach, signals]) => {
  new SignalInbox(NO_TERMINAL).attach(listener)
  for (const signal of signals) send(signal)
  expect(reported).toEqual(signals.map((signal) => `${signal} to the ${reach}`))
})

test('HUP reaches the group only once the terminal has been closed', () => {
  let isOpen = true
  new SignalInbox({ isOpen: () => isOpen }).attach(listener)
  send('SIGHUP')
  isOpen = false
  send('SIGHUP')
  expect(reported).toEqual(['SIGHUP to the command', 'SIGHUP to the group'])
})

test('in a terminal, Ctrl+Z is answered even by a standby, and TTIN and TTOU are not caught', () => {
  new SignalInbox({ isOpen: () => true }).attach(listener)
  for (hasCommand of [true, false]) send('SIGTSTP')
  expect(reported).toEqual(['not suspended', 'SIGTSTP to the command', 'not suspended'])
  expect([send('SIGTTIN'), send('SIGTTOU')]).toEqual([false, false])
})

test.for([
  ['with a terminal', true, 'SIGHUP'],
  ['without a terminal', false, 'SIGQUIT'],
] as const)('of HUP, QUIT and the others, a standby %s (%s) stops at %s', async ([, isOpen, stopsAt]) => {
  hasCommand = false
  const inbox = new SignalInbox({ isOpen: () => isOpen })
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGHUP', 'SIGQUIT'] as const) send(signal)
  expect(await inbox.stoppedEarly).toBe(stopsAt)
  inbox.attach(listener)
  expect(reported).toEqual([`stop ${stopsAt}`])
})

test('a second signal without a running command skips the graceful shutdown', async () => {
  const now = vi.spyOn(performance, 'now')
  const inbox = new SignalInbox()
  inbox.attach(listener)
  now.mockReturnValue(1000)
  send('SIGTERM')
  now.mockReturnValue(2000)
  send('SIGTERM')
  await Promise.resolve()
  // While a command runs, it is killed sooner, and the election is still released.
  expect([reported, inbox.hurried.aborted]).toEqual([['stop SIGTERM', 'hurry'], false])
  hasCommand = false
  now.mockReturnValue(3000)
  send('SIGTERM')
  await Promise.resolve()
  expect([reported, inbox.hurried.aborted]).toEqual([['stop SIGTERM', 'hurry'], true])
})
