import { X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { beginsWithCertificate, certificatesIn, damageIn } from '../../../system/tls/pem.ts'
import { decodeText } from '../../../input/text-file.ts'
import type { BackendDescription } from '../../../url/description.ts'
import { ANSWER_LIMIT_MS } from '../../diagnosis/read-only-backend.ts'
import { bad, failed, good } from '../../diagnosis/check.ts'
import type { Check } from '../../diagnosis/check.ts'
import { backendKind } from '../../../url/index.ts'

const DAY_MS = 86_400_000
/** Enough to notice it, and to renew the certificate. */
const SOON_MS = 14 * DAY_MS

/** One check for each file that the backend names. */
export async function certificates(description: BackendDescription): Promise<readonly Check[]> {
  const doctor = backendKind(description)?.doctor
  const tls = 'tls' in description && typeof description.tls === 'object' ? description.tls : {}
  const isPostgres = description.type === 'postgres'
  const { certFile, caFile } = doctor?.certificateFiles?.(description) ?? tls
  return Promise.all([
    ...(await ofClient(description)),
    ...(certFile ? [checkFile(certFile, 'chain', isPostgres)] : []),
    ...(caFile ? [checkFile(caFile, 'bundle', isPostgres)] : []),
  ])
}

/** The check of the backend reports credentials that cannot be used. */
async function ofClient(description: BackendDescription): Promise<readonly Check[]> {
  const signal = AbortSignal.timeout(ANSWER_LIMIT_MS)
  try {
    const client = await backendKind(description)?.doctor?.clientCertificate?.(description, signal)
    if (client?.pem === undefined) return []
    const { name, pem: certificate } = client
    const { validFrom, validTo } = new X509Certificate(certificate)
    // A plugin renews its short-lived certificates by itself.
    const soonMs = Date.parse(validTo) - Date.parse(validFrom) > 2 * SOON_MS ? SOON_MS : 0
    return [checkDates(name, certificate, 'chain', soonMs)]
  } catch {
    return []
  }
}

/** `isReadAsIs`: the database client reads the file, so Mandate cannot repair its line breaks. */
async function checkFile(file: string, kind: 'chain' | 'bundle', isReadAsIs: boolean): Promise<Check> {
  try {
    const bytes = await readFile(file)
    const text = decodeText(bytes)
    const readable = String(bytes)
      .split(/^\uFEFF?(?=-----BEGIN )/m)
      .filter(beginsWithCertificate)
    if (isReadAsIs && readable.length < certificatesIn(text).length)
      return bad(
        'certificate',
        `the client cannot read all of ${file}`,
        'save it as plain PEM: UTF-8, with line breaks, not indented',
      )
    return checkDates(file, text, kind, SOON_MS)
  } catch (error) {
    return failed('certificate', error, `let this user read ${file}, which must be PEM`)
  }
}

/** A chain needs all its certificates. A bundle may hold authorities that are not in use. */
function checkDates(file: string, text: string, kind: 'chain' | 'bundle', soonMs: number): Check {
  const name = 'certificate'
  const all = certificatesIn(text)
  if (all.length === 0) return bad(name, `${file} holds none`, 'name a file in PEM')
  const damage = damageIn(text)
  if (damage !== undefined) return bad(name, `${file}: ${damage}`, 'repair or remove that certificate')
  const parsed = all.map((pem) => new X509Certificate(pem))
  const [begin, end] = kind === 'chain' ? [Math.max, Math.min] : [Math.min, Math.max]
  const fromMs = begin(...parsed.map(({ validFrom }) => Date.parse(validFrom)))
  const untilMs = end(...parsed.map(({ validTo }) => Date.parse(validTo)))
  const day = (ms: number): string => new Date(ms).toISOString().slice(0, 10)
  if (fromMs > Date.now())
    return bad(name, `${file} is valid only from ${day(fromMs)}`, 'check the clock, or replace the file')
  if (untilMs < Date.now()) return bad(name, `${file} expired on ${day(untilMs)}`, 'replace the file')
  const found = `${file} is valid until ${day(untilMs)}`
  return untilMs - Date.now() < soonMs
    ? bad(name, found, 'replace the file before that day')
    : good(name, found)
}
