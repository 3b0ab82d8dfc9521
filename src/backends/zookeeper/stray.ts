/** A persistent znode among the candidates. Curator's order counts it, and it never expires. */
import { MandateError } from '../../errors.ts'

export function strayError(name: string, path: string): MandateError<'INVALID_NAME'> {
  const reason = `the znode '${path}' is persistent, so it belongs to no candidate and never expires`
  const message = `nobody can win election '${name}' while ${reason}: check the chroot, choose another name, or move that znode`
  return new MandateError('INVALID_NAME', message, { name, reason })
}
