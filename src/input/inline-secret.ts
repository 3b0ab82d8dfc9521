/** Recognizes a secret that was given in place of its file, so that no message shows it. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

export const NOT_A_PATH = 'takes the path of a file, and this looks like its content: save it first'

/**
 * True for PEM, also in base64, for a JSON web token, a limited key, and a long random text.
 * A text that begins with an existing file or folder is a path.
 */
export function isContent(text: string, baseDir: string): boolean {
  // Hex, a UUID, padded base64, or letters that change their case often and name no folder.
  const isRandom =
    /^([\da-fA-F-]{32,}|[\w+/-]{30,}==?|(?=(.*[a-z\d][A-Z]){2})(?=.*[a-z])(?!(.*\/)?[a-z]{3,}\/)[\w+/-]{30,})$/.test(
      text.trim(),
    )
  const [first = ''] = /^\/*[^/]*/.exec(text) ?? []
  return (
    /-----BEGIN|LS0tLS1CRUdJTi|^\s*eyJ[\w-]+\.eyJ|^\s*mandate-key\/\w+:|\n\S/.test(text) ||
    (isRandom && !existsSync(resolve(baseDir, first)))
  )
}
