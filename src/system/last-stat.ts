import { readFileSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * Call this after a `stat` of a socket or a pipe, with any folder. Otherwise Node.js 20 and 22 resolve no links for the
 * next module that they load, and a package that pnpm has installed does not find its dependencies.
 */
export function resetLastStat(folder: string): void {
  try {
    statSync(folder)
  } catch {
    // The work of the caller does not depend on it.
  }
}

/** For a path that the user gives, such as `<(vault read …)`. */
export function readFileOrPipe(path: string): Buffer {
  const bytes = readFileSync(path)
  resetLastStat(dirname(String(path)))
  return bytes
}
