/** Reads the YAML or JSON file that `--config` or `MANDATE_CONFIG` names. Paths in it are relative to the file. */
import { dirname, resolve } from 'node:path'
import type { BackendDescription } from '../../url/description.ts'
import { unknownName } from '../../errors/nearest-name.ts'
import { describeObject, describeUrl } from '../../url/kinds.ts'
import { backendWarnings } from './backend-warnings.ts'
import { readStructured } from './config-text.ts'
import { describe, isRecord } from '../../input/values.ts'
import { settingKeys, settings } from './settings.ts'
import type { SettingKey, SettingValues } from './settings.ts'

export interface ConfigFile {
  readonly path: string
  readonly backend: BackendDescription | undefined
  readonly backendWarnings: readonly string[]
  readonly values: { readonly [Key in SettingKey]?: SettingValues[Key] }
}

const known = ['version', 'backend', ...settingKeys.map((key) => settings[key].path)]

/** Reads and validates a file. Each problem is added to `problems`, prefixed with the file's path. */
export async function readConfigFile(path: string, cwd: string, problems: string[]): Promise<ConfigFile> {
  const absolute = resolve(cwd, path)
  const found: string[] = []
  const { content, written } = await readStructured(absolute, found)
  const { version, backend, ...given } = content
  if (version !== undefined && version !== 1 && version !== '1')
    found.push(`version ${describe(version)} is not known: write version: 1`)
  const flat = flatten(given, found)
  const values: Partial<Record<SettingKey, unknown>> = {}
  for (const key of settingKeys) {
    const place = settings[key].path
    const value = flat.get(place) ?? undefined
    if (value === undefined) continue
    const parsed = parseSetting(key, value, written(place.split('.')) ?? written([place]))
    if (parsed.ok) values[key] = parsed.value
    else found.push(`${place}: ${parsed.problem}`)
  }
  const description = readBackend(backend, dirname(absolute), found)
  problems.push(...found.map((problem) => `${path}: ${problem}`))
  return {
    path: absolute,
    backend: description,
    backendWarnings: backendWarnings(backend, description).map((warning) => `${path}: backend: ${warning}`),
    values: values as ConfigFile['values'],
  }
}

/** Maps dotted paths, such as `run.grace`, to their values. */
function flatten(content: Record<string, unknown>, problems: string[]): ReadonlyMap<string, unknown> {
  const flat = new Map<string, unknown>()
  for (const [name, value] of Object.entries(content)) {
    const isSection = known.some((place) => place.startsWith(`${name}.`))
    if (!isSection) flat.set(name, value)
    else if (isRecord(value))
      for (const [inner, each] of Object.entries(value)) flat.set(`${name}.${inner}`, each)
    // The value is not quoted in the message, because a health command may contain a password.
    else if (name === 'health' && typeof value === 'string')
      problems.push(`health is a string where a map is expected: write it under ${healthKeyFor(value)}`)
    else if (value !== null) problems.push(`${name} is ${describe(value)} where a map is expected`)
  }
  for (const name of flat.keys()) {
    if (known.includes(name)) continue
    const start = name.slice(0, name.indexOf('.') + 1)
    const section = known.some((place) => place.startsWith(start)) ? start : ''
    const others = known
      .filter((place) => place.startsWith(section))
      .map((place) => place.slice(section.length))
    const names = new Set(others.map((place) => place.replace(/\..*/, '')))
    // If the space after the colon is missing, the value becomes part of the key, and it may be a secret.
    const shown = name.replace(/([:=]).+/s, '$1…')
    problems.push(unknownName('key', shown.slice(section.length), [...names], section))
  }
  return flat
}

const healthKeyFor = (value: string): string =>
  /^\s*https?:\/\//i.test(value) ? 'health.url' : 'health.command'

/** `written` is the value as spelled in the file, which keeps an id that looks like a number unchanged. */
function parseSetting(key: SettingKey, value: unknown, written: string | undefined) {
  const setting = settings[key]
  if (setting.parseFileValue !== undefined) return setting.parseFileValue(value)
  if (typeof value === 'string') return setting.parse(value)
  if (typeof value === 'number' || typeof value === 'boolean') return setting.parse(written ?? String(value))
  return { ok: false, problem: `${describe(value)} is not a string` } as const
}

function readBackend(value: unknown, baseDir: string, problems: string[]): BackendDescription | undefined {
  if (value === undefined || value === null) return undefined
  const found: string[] = []
  const read = typeof value === 'string' ? describeUrl : describeObject
  const description = read(value as string, baseDir, found)
  problems.push(...found.map((problem) => `backend: ${problem}`))
  return description
}
