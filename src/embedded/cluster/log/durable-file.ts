/** Small JSON files that are replaced atomically, so that a crash leaves either the old content or the new. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { rename, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { StoredFile } from '../../../seams/storage.ts'
import { withChecksum, withoutChecksum } from '../../../system/files/checksum.ts'
import { flushFolder } from '../../../system/files/flush.ts'
import { syncFolder } from '../../../system/files/make-folders.ts'

const FLUSHED = { mode: 0o600, flush: true }

const textOf = (content: Uint8Array): string => withChecksum(Buffer.from(content).toString())

export function durableFile(path: string): StoredFile {
  return {
    read: () => {
      if (!existsSync(path)) return undefined
      const json = withoutChecksum(readFileSync(path, 'utf8'))
      if (json === undefined) throw new Error('its checksum does not match')
      return Buffer.from(json)
    },
    write: (content) => writeDurably(path, content),
  }
}

async function writeDurably(path: string, content: Uint8Array): Promise<void> {
  const draft = `${path}.later`
  await writeFile(draft, textOf(content), FLUSHED)
  await rename(draft, path)
  await flushFolder(dirname(path))
}

export function writeDurablySync(path: string, content: Uint8Array): void {
  const draft = `${path}.new`
  writeFileSync(draft, textOf(content), FLUSHED)
  renameSync(draft, path)
  syncFolder(dirname(path))
}
