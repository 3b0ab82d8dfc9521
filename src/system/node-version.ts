import { MandateError } from '../errors.ts'

/**
 * npm only warns about `engines`, and a missing built-in could otherwise fail in the middle of a handover.
 * @throws UNSUPPORTED before Node.js 26
 */
export function refuseOldNode(version = process.versions.node): void {
  if (Number.parseInt(version, 10) >= 26) return
  const message = `Node.js ${version} is not supported: install 26 or newer`
  throw new MandateError('UNSUPPORTED', message, { feature: 'Node.js before 26' })
}
