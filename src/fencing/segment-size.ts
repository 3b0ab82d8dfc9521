/**
 * The file beside a segment that contains how many of its bytes are durable. It shows whether a segment was cut,
 * emptied, removed or replaced by an older copy. Without it, such a segment would look like that of a leader that died
 * early. The file is written after the segment was synced, and is not synced itself. So after a power failure it may
 * contain a smaller number, but never a larger one.
 *
 *     bytes | space | the same again | line feed
 */
import { open, readFile, type FileHandle } from 'node:fs/promises'

const DIGITS = 16

export const sizePath = (segment: string): string => `${segment}.size`

export class SizeFile {
  readonly #path: string
  #file: FileHandle | undefined

  constructor(segment: string) {
    this.#path = sizePath(segment)
  }

  async write(bytes: number): Promise<void> {
    const digits = bytes.toString().padStart(DIGITS, '0')
    try {
      // It has the mode of its segment, because each reader of that needs it.
      this.#file ??= await open(this.#path, 'w')
      await this.#file.write(`${digits} ${digits}\n`, 0)
    } catch {
      // The segment itself is written, and only that matters.
    }
  }

  async close(): Promise<void> {
    await this.#file?.close()
  }
}

/** Returns 0 if there is no such file, as beside segments of 0.1.0, or if it changes during the read. */
export async function durableBytes(segment: string): Promise<number> {
  const text = await readFile(sizePath(segment), 'latin1').catch(() => '')
  return Number(/^(\d{16}) \1\n$/.exec(text)?.[1] ?? 0)
}
