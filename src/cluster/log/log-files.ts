/** The steps on the file system that opening a log takes. */
import { openSync, readSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import { makeFolders, syncFolder } from '../../system/files/make-folders.ts'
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
 * After a failed fsync the kernel may show bytes that never reached the disk and count them as written; written again,
 * they reach it with the next fsync. Older groups were followed by a successful one.
 */
export function rewriteLastGroup(fd: number, { lastGroup, end }: LogContents): void {
  const bytes = Buffer.alloc(end - lastGroup)
  const read = readSync(fd, bytes, 0, bytes.length, lastGroup)
  writeSync(fd, bytes, 0, read, lastGroup)
}
