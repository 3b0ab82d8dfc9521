/** The key of an election, and the names that cannot be keys. */
import { MandateError } from '../../errors.ts'

/** `lock` uses `prefix/NAME/.lock`, like `consul lock NAME`, and `key` uses `prefix/NAME`, like Go's `api.LockKey`. */
export type ConsulLayout = 'lock' | 'key'

export interface KeyLayout {
  /** Without slashes at its ends; empty: the root of the store. */
  readonly prefix: string
  readonly layout: ConsulLayout
}

/** The beginning of every key of every election. */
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

/** Returns what is wrong with a path. Consul's HTTP server would change or redirect a key with such a part. */
export function pathProblem(path: string): string | undefined {
  const part = path.split('/').find((each) => each === '' || each === '.' || each === '..')
  if (part === undefined) return undefined
  return part === ''
    ? "begins or ends with '/', or contains '//', which Consul strips from a key's path"
    : `contains the part '${part}', which Consul strips from a key's path`
}

/** Encodes a key for a URL, without its slashes. */
export function keyPath(key: string): string {
  return key.split('/').map(encodeURIComponent).join('/')
}
