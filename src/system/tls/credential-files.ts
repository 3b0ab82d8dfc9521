/** Reads the files with a secret, a key or certificates. */
import { existsSync, readFileSync, statSync, type Stats } from 'node:fs'
import { dirname } from 'node:path'
import { MandateError } from '../../errors.ts'
import { decodeText } from '../../input/text-file.ts'
import { resetLastStat } from '../files/stat-workaround.ts'

/** Reports a misspelt role, or changed files that cannot be used. Each change is reported once. */
export type ReportUnusable = (failure: { readonly during: string; readonly error: MandateError }) => void

/** OpenSSL trusts only a chain that ends at a root. */
export const NO_ROOT = 'caFile has an intermediate authority without its root; add the root'
export const READING_AGAIN = 'reading changed credentials, while the former ones stay in use'
export const SECRET_LENGTH_MIN = 32
/** The first byte of a binary certificate. A length of several bytes follows, which is no text. */
const DER_SEQUENCE = 0x30

/** Reads changed files again. While they cannot be used, the former content stays in use. */
export function fresh<Content>(
  files: readonly string[],
  parse: (texts: readonly string[]) => Content,
  report: ReportUnusable = () => undefined,
): () => Content {
  let read: { readonly stamp: string; readonly content: Content } | undefined
  let reported: string | undefined
  return () => {
    let stamp = 'missing'
    try {
      stamp = files.map((file) => stampOf(statSync(file))).join()
      if (read?.stamp !== stamp) read = { stamp, content: parse(files.map(textIn)) }
      reported = undefined
    } catch (error) {
      const problem = error instanceof MandateError ? error : unreadable(files, error)
      if (read === undefined) throw problem
      if (reported !== stamp) report({ during: READING_AGAIN, error: problem })
      reported = stamp
    }
    // The last file may be a pipe.
    resetLastStat(dirname(String(files.at(-1))))
    return read.content
  }
}

/** @throws INVALID_OPTIONS */
export function readCredential(file: string): string {
  try {
    return textIn(file)
  } catch (error) {
    throw error instanceof MandateError ? error : unreadable([file], error)
  }
}

function textIn(file: string): string {
  const bytes = readFileSync(file)
  if (bytes[0] === DER_SEQUENCE && (bytes[1] ?? 0) >= 0x80)
    throw unusable(file, 'is DER or PKCS #12; convert it to PEM with `openssl x509`, `pkey` or `pkcs12`')
  try {
    return decodeText(bytes)
  } catch (error) {
    throw unusable(file, (error as Error).message)
  }
}

const stampOf = ({ ino, mtimeMs, size }: Stats): string => `${ino} ${mtimeMs} ${size}`

/** OpenSSL's words about a certificate and its key. */
const OPENSSL_FIXES = [
  ['bad decrypt', 'the key has a passphrase; remove it with `openssl pkey`'],
  ['no start line', 'the first must be a certificate in PEM, and the second its key; they may be swapped'],
  ['DECODER routines', 'the second is no key in PEM; if it is base64, as in a Secret, decode it'],
  ['key values mismatch', 'the key does not belong to the first certificate; authorities follow that one'],
] as const

/** A long path whose first part does not exist may be the secret or the key itself, so it is not shown. */
export function unreadable(files: readonly string[], error: unknown): MandateError<'INVALID_OPTIONS'> {
  const mayBeSecret = (file: string): boolean =>
    file.length >= SECRET_LENGTH_MIN && !existsSync(/^\/*[^/]*/.exec(file)?.[0] ?? '')
  const [, fix] = OPENSSL_FIXES.find(([words]) => String(error).includes(words)) ?? []
  if (fix !== undefined) return unusable(files.slice(0, 2).join(' and '), fix)
  if (!files.some(mayBeSecret)) return unusable(files.join(', '), String(error))
  const shown = files.map((file) => (mayBeSecret(file) ? '…' : file)).join(', ')
  return unusable(shown, 'no such file; `secretFile` and `tls` take paths of files, and never their content')
}

export function unusable(file: string, problem: string): MandateError<'INVALID_OPTIONS'> {
  const details = { option: 'credentials', value: file, expected: 'files that can be read' }
  return new MandateError('INVALID_OPTIONS', `${file}: ${problem}`, details)
}
