/** Open connections outlive a certificate, so a cluster looks sound after its end. Each new connection checks it. */
import { X509Certificate } from 'node:crypto'
import { unusable, type ReportUnusable } from './credential-files.ts'

/** Tools renew a certificate far earlier. Of a year, this leaves 18 days. */
const LAST_SHARE = 1 / 20

/** Gives a function that reports once that the certificate expires soon, and once that it has expired. */
export function expiryCheck(file: string, pem: string, report: ReportUnusable): (nowMs?: number) => void {
  const { validFrom, validTo } = new X509Certificate(pem)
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
