import { MandateError } from '../errors.ts'
import type { BackendEnv } from './backend.ts'

const OTHER_LEADER = 'so replicas without it elect another leader: stop those that have it, and remove it'
const OTHER_FOLDER =
  'so the path without it is another folder: stop this peer, move its data, and remove the blank'

/**
 * Returns `create`, which also warns once of a blank at an end of the path or beside a slash. The blank stays, because
 * running replicas may use that path.
 */
export function warningOfBlank<Driver>(
  option: string,
  value: string,
  create: (env: BackendEnv) => Driver,
): (env: BackendEnv) => Driver {
  let mustWarn = /(^|\/)\s|\s($|\/)/.test(value)
  return (env) => {
    if (mustWarn) {
      const message = `${option} '${value}' has a blank at an end or beside a slash, ${option === 'dataDir' ? OTHER_FOLDER : OTHER_LEADER}`
      env.report({
        during: 'reading the options',
        error: new MandateError('INVALID_OPTIONS', message, { option, value }),
      })
    }
    mustWarn = false
    return create(env)
  }
}
