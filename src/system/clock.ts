import { uptime } from 'node:os'
import { TIMER_MAX_MS } from '../input/duration.ts'
import type { Clock, Timer } from '../seams/clock.ts'
import { anchors, elapsedSince } from './elapsed.ts'
import type { ClockReadings, ClockStepPolicy } from './elapsed.ts'

/** The functions of Node.js that the clock uses. Tests replace them. */
export interface SystemTime extends ClockReadings {
  /** It may fire early. `delayMs` is at most `TIMER_MAX_MS`. */
  setTimeout(fire: () => void, delayMs: number): unknown
  clearTimeout(handle: unknown): void
  /** Calls `run` in the next check phase of the event loop. */
  setImmediate(run: () => void): unknown
  clearImmediate(handle: unknown): void
}

export interface SystemClockOptions {
  /**
   * What happens to a leadership if the wall clock is set forward. On macOS the time since boot comes from the wall
   * clock, so there a step looks like a suspend, which always ends a leadership.
   * @default 'count'
   */
  readonly onClockStep?: ClockStepPolicy
  readonly time?: SystemTime
}

/**
 * The clocks and timers of this machine. A suspend is noticed if the operating system reports it. If a virtual
 * machine is paused and all its clocks stop, nothing reports that, and only the fencing token protects you.
 */
export function systemClock(options: SystemClockOptions = {}): Clock {
  const { onClockStep = 'count', time = defaultTime() } = options
  return {
    holderInstant: anchors(time),
    elapsedMs: (since) => elapsedSince(time, since, onClockStep),
    monotonicMs: () => time.monotonicMs(),
    wallMs: () => (options.time ?? globalTime).wallMs(),
    setTimer: (delayMs, fire) => setTimer(time, delayMs, fire),
    afterPoll: (run) => afterPoll(time, run),
  }
}

/** A system clock whose timers do not keep the process alive. */
export function unreferencedClock(clock: Clock): Clock {
  const base = defaultTime()
  const time: SystemTime = {
    ...base,
    setTimeout: (fire, delayMs) => (base.setTimeout(fire, delayMs) as NodeJS.Timeout).unref(),
  }
  return { ...clock, setTimer: (delayMs, fire) => setTimer(time, delayMs, fire) }
}

/** The fake timers of Vitest, Jest and Sinon all come from one library, which marks its functions. */
export function areTimersFake(): boolean {
  return Object.hasOwn(setImmediate, 'clock') || Object.hasOwn(setTimeout, 'clock')
}

/**
 * A clock that is created in real time stays there if a test fakes the timers later. A server's leases run in real time,
 * and a request that waited for a fake timer would hang. Only the date, which schedules follow, is always the global one.
 */
function defaultTime(): SystemTime {
  return areTimersFake() ? globalTime : presentTime()
}

/** The clocks and timers that are global now, whatever replaces them later. */
export function presentTime(): SystemTime {
  const { performance, Date, setTimeout, clearTimeout, setImmediate, clearImmediate } = globalThis
  return timeOf({ performance, Date, setTimeout, clearTimeout, setImmediate, clearImmediate })
}

/** Reads the globals at each call, so it outlasts fake timers. */
const globalTime = timeOf(globalThis)

type Globals = Pick<
  typeof globalThis,
  'performance' | 'Date' | `${'set' | 'clear'}${'Timeout' | 'Immediate'}`
>

function timeOf(globals: Globals): SystemTime {
  return {
    monotonicMs: () => globals.performance.now(),
    wallMs: () => globals.Date.now(),
    bootMs: () => uptime() * 1000,
    setTimeout: (fire, delayMs) => globals.setTimeout(fire, delayMs),
    clearTimeout: (handle) => globals.clearTimeout(handle as NodeJS.Timeout),
    setImmediate: (run) => globals.setImmediate(run),
    clearImmediate: (handle) => globals.clearImmediate(handle as NodeJS.Immediate),
  }
}

/**
 * Sets a timer that never fires early. Node.js rounds delays to whole ms, and counts them from the start of the event
 * loop's turn, so its timers may. We then wait for the remainder.
 */
function setTimer(time: SystemTime, delayMs: number, fire: () => void): Timer {
  if (Number.isNaN(delayMs)) throw new RangeError('setTimer: the delay is NaN')
  const dueMs = time.monotonicMs() + delayMs
  let handle: unknown
  const arm = (): void => {
    const leftMs = Math.ceil(dueMs - time.monotonicMs())
    handle = time.setTimeout(check, Math.min(Math.max(leftMs, 0), TIMER_MAX_MS))
  }
  const check = (): void => {
    if (time.monotonicMs() < dueMs) arm()
    else fire()
  }
  arm()
  return { cancel: () => time.clearTimeout(handle) }
}

/**
 * Runs a function after a complete poll phase, from whichever callback it is called. The event loop polls, checks,
 * and then runs timers. An I/O callback runs inside a poll phase whose events were fetched earlier, so from there
 * only the second check phase follows a complete poll.
 */
function afterPoll(time: SystemTime, run: () => void): Timer {
  let handle = time.setImmediate(() => {
    handle = time.setImmediate(run)
  })
  return { cancel: () => time.clearImmediate(handle) }
}
