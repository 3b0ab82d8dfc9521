/** Reads the errors of a database's client, however an ORM has wrapped them. */
import { fieldsOf, type Fields } from '../../clients/foreign-data.ts'
import type { MandateError } from '../../errors.ts'
import { refusal, type Fence } from '../guard.ts'

export type Refusal = MandateError<'LEADERSHIP_LOST' | 'CLUSTER_MISMATCH'>

/** Sequelize wraps the driver's error in `parent`, Prisma 7 in `meta`, and other libraries in `cause`. */
export function layersOf(error: unknown): readonly Fields[] {
  const { parent, cause, meta } = fieldsOf(error)
  const ofAdapter = fieldsOf(fieldsOf(meta)['driverAdapterError'])['cause']
  return [error, parent, cause, meta, ofAdapter].filter(Boolean).map(fieldsOf)
}

/** The depth is bounded because of cycles. */
export function allLayersOf(error: unknown): readonly Fields[] {
  let layers = layersOf(error)
  for (let depth = 1; depth < 4; depth++) layers = layers.flatMap(layersOf)
  return layers
}

export function endedTransaction(fence: Fence, cause: unknown): MandateError<'LEADERSHIP_LOST'> {
  const { election, token } = fence
  const message = `the server closed the connection of the transaction with token ${token} of election '${election}', as it does for a former leader`
  return refusal(fence, message, { cause })
}
