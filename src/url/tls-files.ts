/** The files of a TLS setting, as texts. */
import { readFile, stat } from 'node:fs/promises'
import { createSecureContext } from 'node:tls'
import type { BackgroundFailure } from '../contract/backend.ts'
import { damagedAuthority } from '../runtime/option-warnings.ts'
import { pemOf } from '../system/tls/pem.ts'
import { READING_AGAIN, unreadable } from '../system/tls/credential-files.ts'
import { MandateError } from '../errors.ts'
import { decodeText } from '../input/text-file.ts'
import type { TlsFiles } from './description.ts'

interface TlsTexts {
  readonly ca?: string | undefined
  readonly cert?: string | undefined
  readonly key?: string | undefined
}

const READ_AGAIN_MS = 5000

/**
 * As `readTls`, for a process that outlives its certificate. The result gets the texts of renewed files, and the clients
 * of the stores read it for each new connection.
 */
export async function renewedTls<Tls extends true | TlsFiles | undefined>(
  tls: Tls,
  report: (failure: BackgroundFailure) => void,
): Promise<TlsTexts | Exclude<Tls, TlsFiles>> {
  const texts = await readTls(tls)
  if (typeof tls !== 'object') return texts
  let failures = 0
  const renew = async (): Promise<void> => {
    // A pipe can be read once, and the second read would block a thread for ever.
    for (const file of [tls.caFile, tls.certFile, tls.keyFile])
      if (file !== undefined && !(await stat(file)).isFile()) return
    const { ca } = texts as TlsTexts
    const renewed = Object.assign(texts as TlsTexts, await readTls<TlsFiles>(tls))
    // The backend checks the first text.
    const error = renewed.ca === ca ? undefined : damagedAuthority(renewed)
    if (error !== undefined) report({ during: `reading ${tls.caFile} again`, error })
    failures = 0
  }
  // The first failure is not reported, because the certificate may be replaced before its key.
  const failed = (error: unknown): void => {
    if (++failures === 2) report({ during: READING_AGAIN, error })
  }
  const later = (): void =>
    void setTimeout(() => void renew().catch(failed).finally(later), READ_AGAIN_MS).unref()
  later()
  return texts
}

/** @throws INVALID_OPTIONS naming the file that cannot be used */
export async function readTls<Tls extends true | TlsFiles | undefined>(
  tls: Tls,
): Promise<TlsTexts | Exclude<Tls, TlsFiles>> {
  if (tls === undefined || tls === true) return tls as Exclude<Tls, TlsFiles>
  const { caFile, certFile, keyFile } = tls
  const [ca, cert, key] = await Promise.all([
    readPem(caFile, 'CERTIFICATE'),
    readPem(certFile, 'CERTIFICATE'),
    readPem(keyFile, 'PRIVATE KEY'),
  ])
  try {
    if (cert !== undefined && key !== undefined) createSecureContext({ cert, key })
  } catch (error) {
    throw unreadable([certFile ?? '', keyFile ?? ''], error)
  }
  return { ca, cert, key }
}

/** Checks the content, because a wrong file would look like a server that does not answer. */
async function readPem(file: string | undefined, what: string): Promise<string | undefined> {
  if (file === undefined) return undefined
  const refused = (problem: string, cause?: unknown) =>
    new MandateError(
      'INVALID_OPTIONS',
      `the TLS file '${file}' ${problem}`,
      { option: 'tls', value: file },
      { cause },
    )
  const bytes = await readFile(file).catch((cause: Error) => {
    throw refused(`cannot be read: ${cause.message}`, cause)
  })
  try {
    const text = decodeText(bytes)
    if (new RegExp(`-----BEGIN ([A-Z0-9 ]*${what})-----[^]+-----END \\1-----`).test(text)) return pemOf(text)
  } catch {
    // Not a text, such as DER.
  }
  throw refused(`holds no ${what} in PEM, which begins with -----BEGIN and ends with -----END`)
}
