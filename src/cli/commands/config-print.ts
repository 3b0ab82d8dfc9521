/** `mandate config print`: every setting with its value and its source. Secrets are printed as ***. */
import type { CommandContext } from '../config/command.ts'
import { resolveConfig, wantsJson } from '../config/config.ts'
import type { Resolved } from '../config/config.ts'
import type { BackendDescription } from '../../url/description.ts'
import { formatDuration } from '../../input/duration.ts'
import { exitCode } from '../terminal/exit-codes.ts'
import { defaultLeaseMs, leaseTimes, backendKind } from '../../url/kinds.ts'
import { hidden, hideSecrets, isSecretName, secretVariables } from '../../input/secrets.ts'
import { settingKeys, settings } from '../config/settings.ts'
import type { FileSetting } from '../config/setting.ts'
import type { SettingKey } from '../config/settings.ts'
import { printResult } from '../json/print-result.ts'
import { print, printNotice } from '../terminal/streams.ts'
import { table } from '../terminal/table.ts'
import { printableUrl } from '../../input/database-url.ts'
import type { Source } from '../config/read-settings.ts'

interface Row {
  /** The setting's path in a configuration file. */
  readonly key: string
  readonly value: string | null
  readonly source: Source | 'derived'
}

export async function configPrint(context: CommandContext): Promise<number> {
  const resolved = await resolveConfig(context)
  const rows = rowsOf(resolved, context.env)
  const { value: backend } = resolved.backend
  if (backend !== undefined)
    for (const warning of backendKind(backend)?.warnings?.(backend) ?? []) printNotice(warning)
  if (wantsJson(context)) printResult('config print', { settings: rows })
  else
    print(
      table(
        ['SETTING', 'VALUE', 'FROM'],
        rows.map(({ key, value, source }) => [key, value ?? '-', source]),
      ),
    )
  return exitCode.done
}

function rowsOf(resolved: Resolved, env: CommandContext['env']): readonly Row[] {
  const { value: backend, source, identity } = resolved.backend
  const rows: Row[] =
    backend === undefined
      ? [{ key: 'backend', value: null, source }]
      : backendRows(backend, source).map((row) => {
          const name = row.key.slice('backend.'.length)
          return {
            ...row,
            source: (name === 'self' || name === 'dataDir' ? identity[name] : undefined) ?? source,
          }
        })
  for (const key of settingKeys) rows.push(settingRow(key, resolved))
  if (backend !== undefined) rows.push(...figureRows(backend, resolved.lease.value))
  for (const name of secretVariables) {
    if ((env[name] ?? '') !== '') rows.push({ key: name, value: hidden, source: `variable ${name}` })
  }
  return rows
}

function settingRow<Key extends SettingKey>(key: Key, resolved: Resolved): Row {
  const setting = settings[key] as FileSetting<unknown>
  const { value, source } = resolved[key]
  const shown = value === undefined ? null : hideSecrets(setting.show(value))
  return { key: setting.path, value: shown, source }
}

/** Returns the backend's timing figures that follow from the settings. */
function figureRows(backend: BackendDescription, leaseMs = defaultLeaseMs(backend) ?? 0): Row[] {
  return Object.entries(leaseTimes(backend, leaseMs).figures).map(([name, value]) => ({
    key: `timing.${name}`,
    value: name.endsWith('Ms') ? formatDuration(Math.round(value)) : String(Number(value.toPrecision(3))),
    source: 'derived',
  }))
}

/** Returns one row for each value in the description. A list of plain values takes a single row. */
function backendRows(value: unknown, source: Source, key = 'backend'): Row[] {
  // In the options of a module, `pfx` and each name that ends in `key` may hold a secret.
  if (isSecretName(key.split('.').at(-1) ?? '') || /^backend\.options\..*(key|pfx)$/i.test(key))
    return [{ key, value: hidden, source }]
  if (key === 'backend.url') return [{ key, value: printableUrl(String(value)), source }]
  const isLeaf = Array.isArray(value) ? !value.some(isObject) : !isObject(value)
  if (isLeaf) return [{ key, value: show(key, [value].flat()), source }]
  return Object.entries(value as BackendDescription).flatMap(([name, child]) =>
    backendRows(child, source, `${key}.${name}`),
  )
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null
}

function show(key: string, values: readonly unknown[]): string {
  if (key.endsWith('Ms')) return values.map((ms) => formatDuration(Number(ms))).join('-')
  if (!key.startsWith('backend.options.')) return hideSecrets(values.join(','))
  // YAML also splits a list at a comma inside a password, so an entry without a scheme is part of the preceding URL.
  const texts = values
    .map(String)
    .join(',')
    .split(/,(?=[\w+.-]+:\/\/)/)
  return texts.map((text) => (isUrl(text) ? printableUrl(text) : hideSecrets(text))).join(',')
}

const isUrl = (text: string): boolean => /^[\w+.-]+:\/\//.test(text)
