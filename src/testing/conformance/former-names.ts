/* oxlint-disable typescript/no-deprecated -- these are the names of 0.1.0 */
import type { ConformanceWorld } from './setup.ts'

/** Cases of 0.1.0 that the suite does not have. A `skip` may still name them. */
export const REMOVED_CASES = ['who waits is told how many stand before it, or that nobody knows']

/** Maps the names that cases had in 0.1.0 to their current ones, so that old `skip` lists keep working. */
const FORMER_NAMES: Readonly<Record<string, string>> = {
  'the facts found at run time are the documented ones': 'the backend declares the documented capabilities',
  'a campaign cancelled in the turn in which it began never wins later, and blocks nobody':
    'a candidacy that is cancelled at once never wins later, and blocks nobody',
  'a session may stand again after it cancelled': 'a session can enter again after it cancelled',
  'a cancellation while nothing reaches the arbiter settles, and never turns into a win after the heal':
    'cancelling without a connection settles, and does not win after a reconnect',
  'one session stands at most once in an election at a time':
    'a session cannot enter an election twice at a time',
  "who asks for 'token' in an election held in 'time' is refused, and both are named":
    "a candidate that asks for 'token' in an election held in 'time' is refused, and both are named",
  "who asks for 'time' in an election held in 'token' is refused, and both are named":
    "a candidate that asks for 'time' in an election held in 'token' is refused, and both are named",
  'a leader that resigned, and stands again at once, does not come before those who wait':
    'a leader that resigns and enters again at once leads after those who wait',
  'closing the backend closes what stands on it': 'closing the backend closes its elections',
  'in token mode evidence names another while the old leadership may still be valid':
    'in token mode evidence of death elects another while the old leadership may be valid',
  'a leader that is cut off stops being sure before another is told that it leads':
    'the leadership of a disconnected leader ends before another candidate wins',
  'evidence of death frees an election in token mode while the old leader may still believe':
    'evidence of death frees an election in token mode while the old leadership is valid',
  'a campaign behind a leader whose answer was lost waits once, and leads in its turn':
    'a candidate whose answer was lost waits once, and leads in its turn',
  'an observer without a candidate sees the same, and leaves without a trace':
    'an observer without a candidate sees the leader, and leaves nothing open',
  'an observer that is closed hears nothing more, and its neighbour goes on':
    'a closed observer gets no more events, and others of its session do',
  'a request to hand over to somebody who does not stand is refused, and the leader hears nothing':
    'a handover request to an id that does not wait is refused, and does not reach the leader',
  'a request that names an earlier leadership is answered over, and asks nobody':
    'a handover request with an old token is answered over, and does not reach the leader',
  'a request is heard by the session that leads, through whichever process it is asked':
    'a handover request reaches the leader through every process',
  'asked to hand over, a leadership ends at once as transferred, or its owner does it when it is ready':
    'on a handover request a leadership is transferred at once, or later by its onHandoverRequest',
  'who waits has nothing to proclaim': 'a waiting candidate cannot proclaim',
  'a leader that was superseded learns on leaving that it held nothing':
    'leaving after another candidate took over answers was-not-holder',
  'a campaign in the turn of the close settles, and blocks nobody':
    'closing a session that has just entered an election settles, and blocks nobody',
}

/** Returns the current name of a case, keeping any mode in brackets. */
export function presentName(name: string): string {
  const [, claim = name, mode = ''] = /^(.*?)( \((?:time|token)\))?$/.exec(name) ?? []
  return (FORMER_NAMES[claim] ?? claim) + mode
}

/** Makes `cut` and `heal` of a world available as `disconnect` and `reconnect`. */
export function withPresentHooks(world: ConformanceWorld): ConformanceWorld {
  return Object.assign(world, {
    disconnect: world.disconnect ?? world.cut,
    reconnect: world.reconnect ?? world.heal,
  })
}
