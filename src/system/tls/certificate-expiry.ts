/** Open connections outlive a certificate, so a cluster looks sound after its end. Each new connection checks it. */
import { X509Certificate } from 'node:crypto'
import { beginsWithCertificate, certificatesIn } from './pem.ts'
import { unusable, type ReportUnusable } from './credential-files.ts'

/** Tools renew a certificate far earlier. Of a year, this leaves 18 days. */
const LAST_SHARE = 1 / 20

/**
 * Gives a function that reports once that the file expires soon, and once that it has expired. A chain needs all its
 * certificates. A bundle may hold authorities that are not in use.
 */
export function expiryCheck(
  file: string,
  kind: 'chain' | 'bundle',
  pem: string,
  report: ReportUnusable,
): (nowMs?: number) => void {
  // TLS works with a file whose later certificates are damaged.
  const { validFrom, validTo } = [pem, ...certificatesIn(pem).filter(beginsWithCertificate)]
    .map((each) => new X509Certificate(each))
    .toSorted((one, other) => Date.parse(one.validTo) - Date.parse(other.validTo))
    .at(kind === 'chain' ? 0 : -1)!
  const untilMs = Date.parse(validTo)
  const soonMs = untilMs - (untilMs - Date.parse(validFrom)) * LAST_SHARE
  let reported: string | undefined
  return (nowMs = Date.now()) => {
    const problem = `${nowMs > untilMs ? 'expired' : 'expires'} on ${validTo}; renew it`
    if (nowMs < soonMs || reported === problem) return
    reported = problem
    report({ during: 'checking the certificate of this process', error: unusable(file, problem) })
  }
}
