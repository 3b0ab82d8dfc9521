/** A log that was deleted still takes writes, and the peer misses them only at its next start. */
import { access, existsSync } from 'node:fs'

/** Returns a function to call after writes. It looks in the background, and calls `deleted` once at most. */
export function deletionCheck(path: string, deleted: (error: Error) => void): () => void {
  let mayLook = true
  return () => {
    if (!mayLook) return
    mayLook = false
    access(path, (error) => {
      // A peer that starts over replaces its log, and the first look may fall between the two files.
      mayLook = error?.code !== 'ENOENT' || existsSync(path)
      if (mayLook) return
      const fix = 'restart this peer, and wait for `mandate status --wait` before you restart the next one'
      deleted(new Error(`${path} was deleted while the peer runs, so its votes are on no disk: ${fix}`))
    })
  }
}
