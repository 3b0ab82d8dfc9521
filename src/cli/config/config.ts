/** The value of every setting, from a flag, a variable, the file or the default, in this order. */
import { MandateError } from '../../errors.ts'
import { readConfigFile } from './config-file.ts'
import type { ConfigFile } from './config-file.ts'
import { embeddedEngines, isEmbedded } from '../../url/description.ts'
import type { BackendDescription } from '../../url/description.ts'
import { settingKeys, settings } from './settings.ts'
import type { SettingKey, SettingValues } from './settings.ts'
import { flagKey, flagName, isQuoted, variableOf } from './variables.ts'
import { resolve } from 'node:path'
import { commandLineProblem } from '../../url/database.ts'
import { notAPeer } from '../../url/embedded.ts'
import { describeUrl } from '../../url/kinds.ts'
import { parseBoolean } from '../../input/values.ts'

/** `--json` or `MANDATE_JSON`. */
export function wantsJson({ flags, env }: Pick<ConfigInput, 'flags' | 'env'>): boolean {
  const parsed = parseBoolean(env['MANDATE_JSON'] ?? '')
  return flags['json'] === true || (parsed.ok && parsed.value)
}

export type Flags = Readonly<Record<string, string | boolean | readonly string[] | undefined>>
export type Environment = Readonly<Record<string, string | undefined>>

/** Where a value came from, as shown by `config print`. */
export type Source = 'default' | `flag ${string}` | `variable ${string}` | `file ${string}`

export interface Sourced<Value> {
  readonly value: Value
  readonly source: Source
}

export type Resolved = { readonly [Key in SettingKey]: Sourced<SettingValues[Key]> } & {
  readonly backend: Sourced<BackendDescription | undefined> & {
    /** The sources of `self` and `dataDir`, if they differ from that of the backend. */
    readonly identity: { readonly self?: Source; readonly dataDir?: Source }
    /** The configuration file, if it names no backend. */
    readonly missingIn?: string
  }
}

/** The settings without their sources. */
export function valuesOf(resolved: Resolved): SettingValues {
  return Object.fromEntries(settingKeys.map((key) => [key, resolved[key].value])) as unknown as SettingValues
}

export interface ConfigInput {
  readonly flags: Flags
  readonly env: Environment
  readonly cwd: string
  /** Gets the warnings about the file, each time that it is read. */
  readonly warn?: (warning: string) => void
}

/**
 * Reads flags, variables and the file. `read`: the file, if the caller has read it. A pipe can be read only once.
 * @throws INVALID_OPTIONS with every problem of all three
 */
export async function resolveConfig(input: ConfigInput, read?: ReadFile): Promise<Resolved> {
  const { file, problems } = read ?? (await fileOf(input))
  const values = Object.fromEntries(
    settingKeys.map((key) => [key, resolveSetting(key, input, file, problems)]),
  )
  const backend = resolveBackend(input, file, problems)
  if (problems.length > 0) throw invalidConfiguration(problems)
  return { ...(values as { [Key in SettingKey]: Sourced<SettingValues[Key]> }), backend }
}

interface ReadFile {
  readonly file: ConfigFile | undefined
  readonly problems: string[]
}

/** Reads the file that `--config` names. */
export async function fileOf(input: ConfigInput): Promise<ReadFile> {
  const problems: string[] = []
  const path = textOf(input, '--config')
  if (path?.value === '')
    return { file: undefined, problems: [`${sourceName(path.source)} is empty: name a file`] }
  return { file: path && (await readConfigFile(path.value, input.cwd, problems)), problems }
}

export function invalidConfiguration(problems: readonly string[]): MandateError<'INVALID_OPTIONS'> {
  const message =
    problems.length === 1
      ? (problems[0] ?? '')
      : `The configuration has ${problems.length} problems:${problems.map((problem) => `\n  - ${problem}`).join('')}`
  return new MandateError('INVALID_OPTIONS', message, { option: 'configuration' })
}

function resolveSetting(
  key: SettingKey,
  input: ConfigInput,
  file: ConfigFile | undefined,
  problems: string[],
): Sourced<unknown> {
  const setting = settings[key]
  const text = textOf(input, setting.flag, setting.variable)
  const parts = input.flags[flagKey(setting.flag)]
  if (text !== undefined) {
    const inParts = typeof parts === 'object' ? setting.parseParts?.(parts) : undefined
    const parsed = inParts ?? setting.parse(text.value)
    if (parsed.ok) return { value: parsed.value, source: text.source }
    const fix = isQuoted(text.value) ? '. Leave out the quotes around it' : ''
    problems.push(`${sourceName(text.source)}: ${parsed.problem}${fix}`)
  } else if (file !== undefined && key in file.values) {
    return { value: file.values[key], source: `file ${file.path}` }
  }
  return { value: setting.fallback, source: 'default' }
}

/** An empty variable counts as absent, because unit files and compose files unset variables in this way. */
function textOf(input: ConfigInput, flag: string, variable = variableOf(flag)): Sourced<string> | undefined {
  const given = input.flags[flagKey(flag)]
  if (given !== undefined && given !== false) {
    // A repeated flag is joined in the way in which a variable holds several values.
    const text = Array.isArray(given) ? given.join(',') : String(given)
    // A script with the line ends of Windows leaves a carriage return at the end of its last argument.
    const value = text.replace(/[\r\n]+$/, '')
    return { value, source: `flag ${flagName(flag)}` }
  }
  const value = input.env[variable]
  return value === undefined || value === '' ? undefined : { value, source: `variable ${variable}` }
}

function sourceName(source: Source): string {
  return source.replace(/^(flag|variable|file) /, '')
}

function resolveBackend(
  input: ConfigInput,
  file: ConfigFile | undefined,
  problems: string[],
): Resolved['backend'] {
  const text = textOf(input, '--backend')
  if (text === undefined) {
    for (const warning of file?.backendWarnings ?? []) input.warn?.(warning)
    const found: Sourced<BackendDescription | undefined> =
      file?.backend === undefined
        ? { value: undefined, source: 'default', ...(file === undefined ? {} : { missingIn: file.path }) }
        : { value: file.backend, source: `file ${file.path}` }
    return withIdentity(found, input, problems)
  }
  const found: string[] = []
  const value = describeUrl(text.value, input.cwd, found)
  const problem = text.source.startsWith('flag') ? commandLineProblem(text.value) : undefined
  if (problem !== undefined) found.push(problem)
  problems.push(...found.map((problem) => `${sourceName(text.source)}: ${problem}`))
  return withIdentity({ value, source: text.source }, input, problems)
}

/** Adds `--self` and `--data`, so that one URL serves every process of a cluster. */
function withIdentity(
  backend: Sourced<BackendDescription | undefined>,
  input: ConfigInput,
  problems: string[],
): Resolved['backend'] {
  const self = textOf(input, '--self')
  const data = textOf(input, '--data')
  if (backend.value === undefined || !isEmbedded(backend.value)) {
    // A variable may be meant for another command, but a flag is meant for this one.
    for (const given of [self, data]) {
      if (given?.source.startsWith('flag') === true && backend.value !== undefined) {
        problems.push(
          `${sourceName(given.source)} belongs to ${embeddedEngines.map((name) => `${name}://`).join(' and ')}, but the backend is ${backend.value.type}`,
        )
      }
    }
    return { ...backend, identity: {} }
  }
  const { peers, discover } = backend.value
  if (self !== undefined && discover === undefined && !Object.hasOwn(peers, self.value)) {
    problems.push(`${sourceName(self.source)}: ${notAPeer(self.value, peers)}`)
  }
  // An empty path would be the working directory.
  if (data?.value === '') problems.push(`${sourceName(data.source)} is empty: name a folder`)
  const value = {
    ...backend.value,
    ...(self === undefined ? {} : { self: self.value }),
    ...(data === undefined ? {} : { dataDir: resolve(input.cwd, data.value) }),
  }
  const identity = {
    ...(self === undefined ? {} : { self: self.source }),
    ...(data === undefined ? {} : { dataDir: data.source }),
  }
  return { value, source: backend.source, identity }
}

/** The backend. @throws INVALID_OPTIONS with an example if none is named */
export function requireBackend(resolved: Resolved): BackendDescription {
  const { value, missingIn } = resolved.backend
  if (value !== undefined) return value
  throw new MandateError(
    'INVALID_OPTIONS',
    `No backend is named${missingIn === undefined ? '' : `, and ${missingIn} has no key 'backend'`}. ` +
      'Give --backend or set MANDATE_BACKEND, for example\n' +
      '  --backend raft://a@127.0.0.1:7401,b@127.0.0.1:7402,c@127.0.0.1:7403\n' +
      'or name a file with --config.',
    { option: 'backend' },
  )
}
