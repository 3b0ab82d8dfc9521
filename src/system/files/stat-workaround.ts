import { readFileSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * Works around a bug of Node.js 20 and 22. After a `stat` of a socket or a pipe, the module loader does not follow
 * symbolic links. Packages under pnpm then miss their dependencies. A `stat` of any folder ends that state.
 */
export function resetLastStat(folder: string): void {
  try {
    statSync(folder)
  } catch {
    // A failed workaround must not fail the caller.
  }
}

/** Reads a path that may be a pipe, such as `<(vault read …)`. */
export function readFileOrPipe(path: string): Buffer {
  const bytes = readFileSync(path)
  resetLastStat(dirname(String(path)))
  return bytes
}
