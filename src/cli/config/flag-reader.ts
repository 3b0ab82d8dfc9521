/** Reads flags that are not settings. Each of them has a variable as well. */
import type { CommandContext } from './command.ts'
import { flagKey, variableOf } from './variables.ts'

export interface FlagReader {
  /** One line for each value that cannot be used. */
  readonly problems: string[]
  /** `parse` gives the value, or a text that says what is wrong. */
  read<Value>(name: string, parse: (text: string) => Value | string, fallback: Value): Value
  /** One of several words. The first is the default. */
  choose<Word extends string>(name: string, words: readonly [Word, ...Word[]]): Word
}

export function flagReader({ flags, env }: Pick<CommandContext, 'flags' | 'env'>): FlagReader {
  const problems: string[] = []
  const reader: FlagReader = {
    problems,
    choose(name, words) {
      const known = words.map((word) => ({ word }))
      const wrong = (text: string): string => `'${text}' is not a choice: write ${words.join(' or ')}`
      return reader.read(name, (text) => known.find(({ word }) => word === text) ?? wrong(text), known[0]!)
        .word
    },
    read(name, parse, fallback) {
      const flag = flags[flagKey(name)]
      const variable = variableOf(name)
      const text = typeof flag === 'string' ? flag : env[variable] || undefined
      if (text === undefined) return fallback
      const value = parse(text)
      if (typeof value !== 'string' || typeof fallback === 'string') return value as typeof fallback
      problems.push(`${typeof flag === 'string' ? `--${name}` : variable}: ${value}`)
      return fallback
    },
  }
  return reader
}

export function wholeNumber(text: string, least: number, most: number): number | string {
  const value = Number(text)
  if (/^\d+$/.test(text) && value >= least && value <= most) return value
  return `'${text}' is no whole number of ${least} to ${most}`
}
