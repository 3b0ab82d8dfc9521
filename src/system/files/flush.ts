import { fsync } from 'node:fs'
import { open, type FileHandle } from 'node:fs/promises'
import { promisify } from 'node:util'
import { messageOf } from '../../errors.ts'
import { isNotImplemented } from '../../errors/system-errors.ts'
import { canFlushFolders } from '../windows.ts'

/** Waits until the disk has the content of `file`. */
export async function flush(file: FileHandle, how: 'sync' | 'datasync'): Promise<void> {
  try {
    await file[how]()
  } catch (error) {
    // The file handles of Yarn's Plug'n'Play cannot flush, and throw this text without a code.
    if (!isNotImplemented(messageOf(error))) throw error
    await promisify(fsync)(file.fd)
  }
}

/** Makes new names in a folder durable, without blocking the event loop. */
export async function flushFolder(path: string): Promise<void> {
  if (!canFlushFolders()) return
  const folder = await open(path, 'r')
  try {
    await flush(folder, 'sync')
  } finally {
    await folder.close()
  }
}
