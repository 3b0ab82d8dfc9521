/** A state goes down after several consecutive failed checks, and up after several successful ones. */
export interface HysteresisOptions {
  /** How many consecutive failures change the state to `down`. An integer, at least 1. */
  readonly failures: number
  /** How many consecutive successes change the state to `up`. An integer, at least 1. */
  readonly successes: number
}

/** The state is `unknown` until the first check, which alone decides between `up` and `down`. */
export type Soundness = 'unknown' | 'up' | 'down'

export interface Hysteresis {
  readonly is: Soundness
  /** The number of consecutive checks that contradict `is`. */
  readonly against: number
}

export const unchecked: Hysteresis = { is: 'unknown', against: 0 }

export function afterCheck(state: Hysteresis, ok: boolean, options: HysteresisOptions): Hysteresis {
  switch (state.is) {
    case 'unknown':
      return { is: ok ? 'up' : 'down', against: 0 }
    case 'up':
      if (ok) return { is: 'up', against: 0 }
      return state.against + 1 >= options.failures
        ? { is: 'down', against: 0 }
        : { is: 'up', against: state.against + 1 }
    case 'down':
      if (!ok) return { is: 'down', against: 0 }
      return state.against + 1 >= options.successes
        ? { is: 'up', against: 0 }
        : { is: 'down', against: state.against + 1 }
    default:
      return state.is satisfies never
  }
}
