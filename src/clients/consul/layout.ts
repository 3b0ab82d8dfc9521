/** Maps election names to Consul keys, and rejects names that cannot be keys. */
import { MandateError } from '../../errors.ts'

/** `lock` uses `prefix/NAME/.lock`, like `consul lock NAME`, and `key` uses `prefix/NAME`, like Go's `api.LockKey`. */
export type ConsulLayout = 'lock' | 'key'

export interface KeyLayout {
  /** Has no leading or trailing slash. An empty prefix means the root of the store. */
  readonly prefix: string
  readonly layout: ConsulLayout
}

/** Returns the prefix that the keys of all elections share. */
export function rootOf({ prefix }: Pick<KeyLayout, 'prefix'>): string {
  return prefix === '' ? '' : `${prefix}/`
}

/** @throws INVALID_NAME */
export function keyOf(election: string, layout: KeyLayout): string {
  const problem = pathProblem(election)
  if (problem !== undefined) {
    throw new MandateError('INVALID_NAME', `election name ${JSON.stringify(election)} ${problem}`, {
      name: election,
      reason: problem,
    })
  }
  return `${rootOf(layout)}${election}${layout.layout === 'lock' ? '/.lock' : ''}`
}

/**
 * Returns what is wrong with a path, if anything. Consul's HTTP server rewrites or redirects a key with an
 * empty, `.` or `..` segment.
 */
export function pathProblem(path: string): string | undefined {
  const part = path.split('/').find((each) => each === '' || each === '.' || each === '..')
  if (part === undefined) return undefined
  return part === ''
    ? "begins or ends with '/', or contains '//', which Consul strips from a key's path"
    : `contains the part '${part}', which Consul strips from a key's path`
}

/** URL-encodes a key, leaving its slashes as they are. */
export function keyPath(key: string): string {
  return key.split('/').map(encodeURIComponent).join('/')
}
