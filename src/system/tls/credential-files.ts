/** Reads the files with a secret, a key or certificates. */
import { existsSync, readFileSync, statSync, type Stats } from 'node:fs'
import { dirname } from 'node:path'
import { MandateError, messageOf } from '../../errors.ts'
import { decodeText } from '../../input/text-file.ts'
import { resetLastStat } from '../files/stat-workaround.ts'
import { keyPairProblem } from './inspect.ts'

/** Reports a misspelt role, or changed files that cannot be used. Each change is reported once. */
export type ReportUnusable = (failure: { readonly during: string; readonly error: MandateError }) => void

/** OpenSSL trusts only a chain that ends at a root. */
export const NO_ROOT = 'caFile has an intermediate CA without its root; add the root'
const READING_AGAIN = 'reading changed credentials (the previous ones stay in use)'
export const SECRET_LENGTH_MIN = 32
/** The first byte of a DER certificate. It is followed by a multi-byte length, which does not occur in text. */
const DER_SEQUENCE = 0x30

/**
 * Returns a reader that parses the files again whenever they change. While they are unusable, it keeps the previous
 * content.
 */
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
      const stats = files.map((file) => statSync(file))
      // A pipe can be read only once, and a second read would block forever.
      stamp = stats.some((each) => each.isFIFO()) ? 'pipe' : stats.map(stampOf).join()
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

/**
 * @throws INVALID_OPTIONS unless these two files hold a certificate and its key
 */
export function checkKeyPair(
  certFile: string,
  keyFile: string,
  { cert, key }: { readonly cert: string | undefined; readonly key: string | undefined },
): void {
  // Node.js treats an empty string as absent.
  if (!cert || !key) throw unusable(cert ? keyFile : certFile, 'is empty; write it again')
  const problem = keyPairProblem(cert, key)
  if (problem !== undefined) throw unusable(`${certFile} and ${keyFile}`, problem)
}

/**
 * The error for unreadable files. A long path whose first segment does not exist may be the secret itself, so it is
 * not shown.
 */
function unreadable(files: readonly string[], error: unknown): MandateError<'INVALID_OPTIONS'> {
  const mayBeSecret = (file: string): boolean =>
    file.length >= SECRET_LENGTH_MIN && !existsSync(/^\/*[^/]*/.exec(file)?.[0] ?? '')
  if (!files.some(mayBeSecret)) return unusable(files.join(', '), messageOf(error))
  const shown = files.map((file) => (mayBeSecret(file) ? '…' : file)).join(', ')
  return unusable(shown, 'no such file; `secretFile` and `tls` take paths of files, and never their content')
}

export function unusable(file: string, problem: string): MandateError<'INVALID_OPTIONS'> {
  const details = { option: 'credentials', value: file, expected: 'files that can be read' }
  return new MandateError('INVALID_OPTIONS', `${file}: ${problem}`, details)
}
