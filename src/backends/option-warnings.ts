/** Options that look like a mistake. They are not refused, because running replicas may rely on them. */
import { MandateError } from '../errors.ts'
import { damageIn, pemOf, type Pem } from '../system/pem.ts'
import type { BackendEnv } from './backend.ts'

type Warning = MandateError<'INVALID_OPTIONS'> | undefined

const OTHER_LEADER = 'so replicas without it elect another leader: stop those that have it, and remove it'
const OTHER_FOLDER =
  'so the path without it is another folder: stop this peer, move its data, and remove the blank'

/** Wraps `create`, so that its first call also reports the warnings. */
export function warningOnce<Driver>(
  warnings: readonly Warning[],
  create: (env: BackendEnv) => Driver,
): (env: BackendEnv) => Driver {
  const unreported = warnings.filter((warning) => warning !== undefined)
  return (env) => {
    for (const error of unreported.splice(0)) env.report({ during: 'reading the options', error })
    return create(env)
  }
}

/** A blank at an end of the path or beside a slash. */
export function strayBlank(option: string, value: string): Warning {
  if (!/(^|\/)\s|\s($|\/)/.test(value)) return undefined
  const message = `${option} '${value}' has a blank at an end or beside a slash, ${option === 'dataDir' ? OTHER_FOLDER : OTHER_LEADER}`
  return new MandateError('INVALID_OPTIONS', message, { option, value })
}

export const oddDataDir = (value = ''): readonly Warning[] => [
  strayBlank('dataDir', value),
  shellPath('dataDir', value),
]

/** A path that was written for a shell. The commands have their own warning, and pass on absolute paths. */
function shellPath(option: string, value: string): Warning {
  if (!/^(~(\/|$)|\$)/.test(value)) return undefined
  const message = `${option} '${value}' is below the current folder, because only a shell replaces ~ and variables: stop this peer, move its data, and write the whole path`
  return new MandateError('INVALID_OPTIONS', message, { option, value })
}

/** An authority that OpenSSL skips. Connections fail only when the servers get certificates of that one. */
export function damagedAuthority(
  tls: boolean | { readonly ca?: Pem | readonly Pem[] | undefined } | undefined,
  option = 'tls',
): Warning {
  const damage = typeof tls === 'object' ? damageIn(pemOf(tls?.ca || '') ?? '') : undefined
  if (damage === undefined) return undefined
  const message = `in the authorities for TLS, ${damage}: repair or remove that certificate`
  return new MandateError('INVALID_OPTIONS', message, { option })
}
