import { encodingOf } from '../../../input/text-file.ts'
import { readFileOrPipe } from '../../../system/files/stat-workaround.ts'

/** Far below the hour after which Kubernetes replaces a token. */
const MAX_AGE_MS = 10_000

/**
 * A small file that another program replaces from time to time. It is read synchronously and seldom. libuv's pool is
 * shared with the application, so a renewal that reads asynchronously could wait too long behind the application's
 * `pbkdf2` calls.
 *
 * If the file is empty or cannot be read, its last text is returned. `renew` discards that text.
 */
export function freshFile(
  path: string,
  nowMs: () => number,
): (o?: { readonly renew?: boolean }) => string | undefined {
  let read: { readonly text: string | undefined; readonly atMs: number } | undefined
  return ({ renew = false } = {}) => {
    if (renew || read === undefined || !isUsable(read.text) || nowMs() - read.atMs >= MAX_AGE_MS) {
      const text = textOf(path)
      read = { text: isUsable(text) || renew ? text : (read?.text ?? text), atMs: nowMs() }
    }
    return read.text
  }
}

const isUsable = (text = ''): boolean => text.trim() !== ''

function textOf(path: string): string | undefined {
  try {
    const bytes = readFileOrPipe(path)
    return new TextDecoder(encodingOf(bytes)).decode(bytes)
  } catch {
    return undefined
  }
}
