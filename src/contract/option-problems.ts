/** Checks the options of a backend, and lists every problem in one error. */
import { inspect } from 'node:util'
import { MandateError } from '../errors.ts'
import type { Random } from '../seams/random.ts'
import type { BackgroundFailure } from './backend.ts'
import type { ClockOption } from './clock-option.ts'

/**
 * The rule for a value, as a check and in words. Not called for an absent option. `secret`: messages don't show the
 * value.
 */
export type OptionRule = readonly [isRight: (value: never) => boolean, expected: string, secret?: 'secret']

/** One rule for each option, so that a misspelt option is refused. Otherwise it would mean its default. */
export type OptionRules<Options> = { readonly [option in keyof Required<Options>]: OptionRule }

type AddProblem = (option: string, value: unknown, expected: string) => void

/** For an option that is checked elsewhere. */
export const anything: OptionRule = [() => true, 'anything']

/** Replaces a value in a message if it may be a secret, such as that of a misspelt `password`. */
export const NOT_SHOWN = '…'

/** An address may hold a password, as in `http://user:password@host` and `http://host?token=…`. */
export const withoutLogin = (text: string): string =>
  text.replace(/[^\s'"]*:.*@/s, '***@').replaceAll(/((?:token|secret|password)(?:=|: '))[^&'"]+/gi, '$1***')

/** The value itself, or a replacement if it contains a login. */
export const withoutSecret = (value: unknown): unknown => {
  const text = inspect(value, { depth: 3 })
  return withoutLogin(text) === text ? value : NOT_SHOWN
}

export const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''
/** A variable from a file of Windows ends in a carriage return. As a prefix it would name another election. */
export const hasLineEnd = (value: string): boolean => /[\r\n]$/.test(value)
export const isWithin = (value: unknown, min: number, max: number): boolean =>
  typeof value === 'number' && value >= min && value <= max
export const oneOf = (...values: readonly unknown[]): OptionRule => [
  (value: unknown) => values.includes(value),
  values.map((value) => inspect(value)).join(' or '),
]

/** Options that the backends have in common. */
export interface CommonOptions {
  readonly clock?: ClockOption | undefined
  readonly random?: Random | undefined
  /** Receives failures that no call of yours can report. @default process.emitWarning */
  readonly onBackgroundFailure?: ((failure: BackgroundFailure) => void) | undefined
}

/** Options of stores whose tokens may have to continue those of another backend. */
export interface StoreOptions extends CommonOptions {
  /**
   * Added to every token, for an election that moves here from another backend. The same in every process. @default 0n
   */
  readonly tokenBase?: bigint | undefined
}

export const COMMON_RULES = {
  clock: anything,
  random: anything,
  tokenBase: [
    (value: unknown) => typeof value === 'bigint' && value >= 0n && value < 1n << 62n,
    'a bigint of 0n to 2^62 - 1',
  ],
  onBackgroundFailure: [(value: unknown) => typeof value === 'function', 'a function'],
} as const satisfies Readonly<Record<string, OptionRule>>

/** `checkMore` checks combinations of options. @throws INVALID_OPTIONS */
export function checkOptions<Options extends object>(
  options: Options,
  rules: OptionRules<Options>,
  checkMore?: (add: AddProblem) => void,
): void {
  const problems: { message: string; option: string; value: unknown; expected: string }[] = []
  const add: AddProblem = (option, wrong, expected) => {
    // Bytes are probably the content of a file with a secret.
    const value = /<Buffer |Array\(\d+\) \[/.test(inspect(wrong)) ? NOT_SHOWN : wrong
    const shown =
      value === undefined ? 'absent' : withoutLogin(inspect(value, { depth: 1, breakLength: Infinity }))
    const message = `${option} is ${shown}: expected ${expected}`
    problems.push({ message, option, value: withoutSecret(value), expected })
  }
  if (typeof options !== 'object' || options === null)
    // A text may be a connection string.
    add(
      'options',
      typeof options === 'string' ? NOT_SHOWN : options,
      `an object with ${Object.keys(rules).join(', ')}`,
    )
  else {
    const given = options as Readonly<Record<string, unknown>>
    for (const [option, [isRight, expected, secret]] of Object.entries<OptionRule>(rules)) {
      const value = given[option]
      if (value !== undefined && !isRight(value as never))
        add(option, secret && value !== '' ? NOT_SHOWN : value, expected)
    }
    const names = Object.keys(rules)
    // A client in the place of the options has dozens of fields.
    for (const option of Object.keys(given)
      .filter((name) => !names.includes(name) && given[name] !== undefined)
      .slice(0, 3))
      add(option, NOT_SHOWN, `no such option; the options are ${names.join(', ')}`)
    checkMore?.(add)
  }
  const [first] = problems
  if (first === undefined) return
  const { message: _, ...details } = first
  throw new MandateError('INVALID_OPTIONS', problems.map(({ message }) => message).join('; '), details)
}
