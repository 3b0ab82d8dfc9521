/** Reads settings from flags and variables. `config.ts` adds the configuration file. */
import type { Parsed } from '../../input/values.ts'
import type { Setting, SettingTable } from './setting.ts'
import { flagKey, flagName, isQuoted, variableOf } from './variables.ts'

export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>
export type Environment = Readonly<Record<string, string | undefined>>

/** Where a value came from, as shown by `config print`. */
export type Source = 'default' | `flag ${string}` | `variable ${string}` | `file ${string}`

export interface Sourced<Value> {
  readonly value: Value
  readonly source: Source
}

export interface SettingInput {
  readonly flags: Flags
  readonly env: Environment
}

type ValueOf<Each> =
  | (Each extends { parse(text: string): Parsed<infer Value> } ? Value : never)
  | (Each extends { readonly fallback: unknown } ? never : undefined)

export type ValuesOf<Table> = { readonly [Key in keyof Table]: ValueOf<Table[Key]> }

/** Returns the value or the default of each setting. Parse errors are added to `problems`. */
export function readSettings<Table extends SettingTable>(
  table: Table,
  input: SettingInput,
  problems: string[],
): ValuesOf<Table> {
  const entries = Object.entries(table).map(([key, setting]) => [
    key,
    readSetting(setting, input, problems)?.value ?? setting.fallback,
  ])
  return Object.fromEntries(entries) as ValuesOf<Table>
}

/** Undefined if neither the flag nor the variable has a valid value. */
export function readSetting<Value>(
  setting: Setting<Value>,
  input: SettingInput,
  problems: string[],
): Sourced<Value> | undefined {
  const text = givenText(setting, input)
  if (text === undefined) return undefined
  const parts = input.flags[flagKey(setting.flag)]
  const inParts = typeof parts === 'object' ? setting.parseParts?.(parts) : undefined
  const parsed = inParts ?? setting.parse(text.value)
  if (parsed.ok) return { value: parsed.value, source: text.source }
  const fix = isQuoted(text.value) ? '. Leave out the quotes around it' : ''
  problems.push(`${sourceName(text.source)}: ${parsed.problem}${fix}`)
  return undefined
}

/** An empty variable counts as absent, because unit files and compose files unset variables in this way. */
export function givenText(
  { flag, variable = variableOf(flag) }: Setting,
  input: SettingInput,
): Sourced<string> | undefined {
  const given = input.flags[flagKey(flag)]
  if (given !== undefined && given !== false) {
    // A script with Windows line endings leaves a carriage return at the end of the last argument.
    return { value: String(given).replace(/[\r\n]+$/, ''), source: `flag ${flagName(flag)}` }
  }
  const value = variable === null ? undefined : input.env[variable]
  return value === undefined || value === '' ? undefined : { value, source: `variable ${variable}` }
}

export function sourceName(source: Source): string {
  return source.replace(/^(flag|variable|file) /, '')
}
