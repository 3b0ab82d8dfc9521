/** The file operations needed to open a log. */
import { openSync, readSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import { makeFolders, syncFolder } from '../../../system/files/make-folders.ts'
import type { LogContents } from './log-recovery.ts'

export function makeFolder(folder: string): void {
  for (const each of makeFolders(folder, 0o700)) syncFolder(dirname(each))
}

export function openLog(path: string): number | undefined {
  try {
    return openSync(path, 'r+')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

/**
 * Rewrites the last group so that the next fsync persists it. After a failed fsync, the kernel may return bytes that
 * never reached the disk and consider them written. Earlier groups were each followed by a successful fsync.
 */
export function rewriteLastGroup(fd: number, { lastGroup, end }: LogContents): void {
  const bytes = Buffer.alloc(end - lastGroup)
  const read = readSync(fd, bytes, 0, bytes.length, lastGroup)
  writeSync(fd, bytes, 0, read, lastGroup)
}
