/** A log that was deleted still takes writes, and the peer misses them only at its next start. */
import { stat, unwatchFile, watchFile, type Stats } from 'node:fs'

const LOOK_MS = 2000

/** Looks in the background, and calls `deleted` when the file has gone. The result ends that. */
export function watchForDeletion(path: string, deleted: (error: Error) => void): () => void {
  const changed = ({ nlink }: Stats): void => {
    if (nlink > 0) return
    const fix = 'restart this peer, and wait for `mandate status --wait` before you restart the next one'
    // A path that cannot be read has no links either.
    stat(path, (error) => {
      if (error?.code !== 'ENOENT') return
      deleted(new Error(`${path} was deleted while the peer runs, so its votes are on no disk: ${fix}`))
    })
  }
  watchFile(path, { persistent: false, interval: LOOK_MS }, changed)
  return () => unwatchFile(path, changed)
}
