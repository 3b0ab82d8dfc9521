/**
 * Opens any backend from a URL, as the command line does.
 *
 * @module
 */
import { resolve } from 'node:path'
import type { Backend, Guarantee } from '../contract/backend.ts'
import { joinProblems } from '../errors/nearest-name.ts'
import { ENVIRONMENT_RULES, type EnvironmentOptions } from '../contract/common-options.ts'
import { checkOptions, isText, type OptionRules } from '../contract/option-problems.ts'
import { MandateError } from '../errors.ts'
import { invalidOption, REDACTED } from '../input/invalid-option.ts'
import { hideSecrets } from '../input/secrets.ts'
import { adviserOf, FailureLog } from '../runtime/warn.ts'
import { systemClock } from '../system/clock.ts'
import { isEmbedded, type BackendDescription } from './description.ts'
import { present } from './fields.ts'
import { createBuiltIn, describeUrl } from './kinds.ts'

export type { Backend } from '../contract/backend.ts'

export interface BackendUrlOptions extends Pick<EnvironmentOptions, 'onBackgroundFailure' | 'logger'> {
  /**
   * Which peer of an embedded cluster this process is, like `--self`. Other backends ignore it.
   * @default the environment variable MANDATE_SELF, or else `self` in the URL
   */
  readonly self?: string | undefined
  /**
   * The data directory of that peer, like `--data`. Other backends ignore it.
   * @default the environment variable MANDATE_DATA, or else `data` in the URL
   */
  readonly dataDir?: string | undefined
}

const RULES: OptionRules<BackendUrlOptions> = {
  self: [isText, 'the id of a peer'],
  dataDir: [isText, 'the path of a directory'],
  onBackgroundFailure: ENVIRONMENT_RULES.onBackgroundFailure,
  logger: ENVIRONMENT_RULES.logger,
}

/**
 * Creates a backend from a URL, such as `postgres://db/shop?prefix=ops.mandate` or `k8s://jobs`. The URL means exactly
 * what it means in `MANDATE_BACKEND`, so a program and the `mandate` command see the same elections.
 *
 * It loads only that backend, and does not connect yet. Relative paths are resolved against the working directory. If
 * the URL may be `bully://…?quorum=false`, which has no tokens, call `backendFromUrl<Guarantee>(url)`.
 *
 * @param url `undefined` throws INVALID_OPTIONS, so that you can pass an environment variable without checking it
 * first.
 * @throws INVALID_OPTIONS with every problem of the URL, but never its password; NOT_A_PEER, UNSUPPORTED
 */
export async function backendFromUrl<G extends Guarantee = 'linearizable'>(
  url: string | URL | undefined,
  options: BackendUrlOptions = {},
): Promise<Backend<NoInfer<G>>> {
  checkOptions(options, RULES)
  const advise = adviserOf(options.logger, systemClock())
  const backend = await createBuiltIn(withIdentity(described(url), options), {
    onBackgroundFailure:
      options.onBackgroundFailure ?? new FailureLog(systemClock(), options.logger).listener,
    warn: (warning) => advise({ during: 'backend URL', error: urlError(warning) }),
  })
  return backend as Backend<G>
}

function described(url: unknown): BackendDescription {
  if (typeof url !== 'string' && !(url instanceof URL))
    throw invalidOption('url', url === undefined ? url : REDACTED, "a URL such as 'postgres://db/shop'")
  const problems: string[] = []
  const description = describeUrl(String(url), '.', problems)
  if (description !== undefined && problems.length === 0) return description
  throw urlError(`the URL of the backend cannot be used: ${joinProblems(problems)}`)
}

function withIdentity(description: BackendDescription, options: BackendUrlOptions): BackendDescription {
  if (!isEmbedded(description)) return description
  const { self = variable('MANDATE_SELF'), dataDir = variable('MANDATE_DATA') } = options
  return { ...description, ...present({ self, dataDir: dataDir && resolve(dataDir) }) }
}

const variable = (name: string): string | undefined => process.env[name]?.trim() || undefined

const urlError = (message: string): MandateError =>
  new MandateError('INVALID_OPTIONS', hideSecrets(message), { option: 'url' })
