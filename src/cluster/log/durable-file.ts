/** Small files in JSON that are replaced as a whole. A crash leaves the old content or the new one. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { open, rename, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { StoredFile } from '../../seams/storage.ts'
import { verified, withChecksum } from './checksum.ts'

const FLUSHED = { mode: 0o600, flush: true }

export function durableFile(path: string): StoredFile {
  return {
    read: () => (existsSync(path) ? verified(readFileSync(path)) : undefined),
    write: (content) => writeDurably(path, content),
  }
}

/** `isOutdated` is needed if `writeDurablySync` may write the same file meanwhile. */
export async function writeDurably(
  path: string,
  content: Uint8Array,
  isOutdated?: () => boolean,
): Promise<void> {
  const draft = `${path}.later`
  await writeFile(draft, withChecksum(content), FLUSHED)
  if (isOutdated === undefined) await rename(draft, path)
  else if (isOutdated()) return rmSync(draft)
  else renameSync(draft, path)
  const folder = await open(dirname(path), 'r')
  try {
    await folder.sync()
  } finally {
    await folder.close()
  }
}

export function writeDurablySync(path: string, content: Uint8Array): void {
  const draft = `${path}.new`
  writeFileSync(draft, withChecksum(content), FLUSHED)
  renameSync(draft, path)
  const folder = openSync(dirname(path), 'r')
  try {
    fsyncSync(folder)
  } finally {
    closeSync(folder)
  }
}
