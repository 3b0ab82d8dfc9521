/** The description of a setting, and parsers for its values. Every error message says how to fix the value. */
import type { Metadata } from '../../contract/backend.ts'
import { holdsControl } from '../../input/control-characters.ts'
import { formatDuration, parseDuration } from '../../input/duration.ts'
import { describe, isRecord, parseBoolean, type Parsed } from '../../input/values.ts'

/** A flag together with its variable, its parser, its default and its line in `--help`. */
export interface Setting<Value = unknown> {
  /** The flag with its value placeholder, as `--help` shows it. */
  readonly flag: string
  readonly help: string
  /** Null for a flag that must be typed each time, such as `--yes`. @default MANDATE_ and the flag in capitals */
  readonly variable?: string | null
  readonly fallback?: Value
  parse(text: string): Parsed<NonNullable<Value>>
  /** Makes the flag repeatable, and reads all of its values. */
  parseParts?(texts: readonly string[]): Parsed<NonNullable<Value>>
  show(value: NonNullable<Value>): string
}

export type SettingTable = Readonly<Record<string, Setting>>

/** A setting that a configuration file can contain too. */
export interface FileSetting<Value = unknown> extends Setting<Value> {
  /** The setting's path in the file, such as `run.grace`. */
  readonly path: string
  /** Parses a value from the file, which need not be a string. */
  parseFileValue?(value: unknown): Parsed<NonNullable<Value>>
}

export const anyText = { parse: (value: string): Parsed<string> => ({ ok: true, value }), show: String }
export const duration = { parse: parseDuration, show: formatDuration }
export const boolean = { parse: parseBoolean, parseFileValue: parseBoolean, show: String }
/** A flag without a value, which is off by default. */
export const toggle = { ...boolean, fallback: false }
export const count = { parse: parseCount, parseFileValue: parseCount, show: String }

export function oneOf<const Value extends string>(name: string, known: readonly Value[]) {
  return {
    parse: (text: string): Parsed<Value> => {
      const value = known.find((candidate) => candidate.toLowerCase() === text.trim().toLowerCase())
      if (value !== undefined) return { ok: true, value }
      return { ok: false, problem: `'${text}' is not a valid value for ${name}: use ${known.join(' or ')}` }
    },
    show: (value: Value): string => value,
  }
}

export function wholeNumber(least: number, most: number) {
  return {
    parse: (text: string): Parsed<number> => {
      const value = Number(text)
      if (/^\d+$/.test(text) && value >= least && value <= most) return { ok: true, value }
      return { ok: false, problem: `'${text}' is not a whole number from ${least} to ${most}` }
    },
    show: String,
  }
}

export function parseId(text: string): Parsed<string> {
  if (holdsControl(text)) return { ok: false, problem: 'the id contains a control character' }
  const bytes = Buffer.byteLength(text)
  if (bytes < 1 || bytes > 253) return { ok: false, problem: `the id has ${bytes} bytes: write 1 to 253` }
  return { ok: true, value: text }
}

/** Strings are accepted too, because Helm and envsubst templates put numbers in quotes. */
export function parsePriority(value: unknown): Parsed<number> {
  const number = typeof value === 'string' && /^[+-]?\d+$/.test(value) ? Number(value) : value
  if (Number.isSafeInteger(number)) return { ok: true, value: number as number }
  return { ok: false, problem: `${describe(value)} is not a whole number` }
}

function parseCount(value: unknown): Parsed<number> {
  const parsed = parsePriority(value)
  if (parsed.ok && parsed.value >= 1 && parsed.value <= 1000) return parsed
  return { ok: false, problem: `${describe(value)} is not a whole number from 1 to 1000` }
}

/** Parses the environment variable, which holds comma-separated `k=v` pairs. */
export function parseMetadata(text: string): Parsed<Metadata> {
  const pairs = text.split(',').map((pair) => pair.trim())
  return parsePairs(pairs.filter((pair) => pair !== ''))
}

/** Each flag holds a single `k=v` pair, so its value may contain a comma. */
export function parsePairs(pairs: readonly string[]): Parsed<Metadata> {
  const wrong = pairs.find((pair) => pair.indexOf('=') < 1)
  if (wrong !== undefined) return { ok: false, problem: `'${wrong}' is not k=v` }
  const metadata = new Map<string, string>()
  for (const pair of pairs) {
    const [key = ''] = pair.split('=', 1)
    if (metadata.has(key)) return { ok: false, problem: `'${key}' is given twice` }
    metadata.set(key, pair.slice(key.length + 1))
  }
  return { ok: true, value: Object.fromEntries(metadata) }
}

export function readMetadata(value: unknown): Parsed<Metadata> {
  if (!isRecord(value)) return { ok: false, problem: `${describe(value)} is not a map of strings` }
  const [key, wrong] = Object.entries(value).find(([, entry]) => typeof entry !== 'string') ?? []
  if (key === undefined) return { ok: true, value: value as Metadata }
  const problem =
    wrong === null ? 'has no value: write "" for an empty one' : `is ${describe(wrong)}: put it in quotes`
  return { ok: false, problem: `'${key}' ${problem}` }
}
