import { scheduler } from 'node:timers/promises'

/** After so many calls a turn of the event loop is requested. After twice as many, callers wait for it. */
const CALLS_PER_TURN = 32

let calls = 0
let turn: Promise<void> | undefined

/**
 * Counts a call that may be answered from memory. A loop of such calls awaits only promises, so it would block timers
 * and sockets. Returns the next turn of the event loop if the caller must wait for it.
 */
export function overdueTurn(): Promise<void> | undefined {
  if (++calls < CALLS_PER_TURN) return undefined
  // Fake timers replace `setImmediate`, but not this.
  turn ??= scheduler.yield().then(() => {
    calls = 0
    turn = undefined
  })
  return calls < 2 * CALLS_PER_TURN ? undefined : turn
}
