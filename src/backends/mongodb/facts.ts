import type { StoreFacts } from '../../contract/store-facts.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { connect } from './connect.ts'

const TIMEOUT_MS = 5000

export async function mongodbFacts(url: string, signal: AbortSignal): Promise<StoreFacts> {
  const connection = await connect(url, { signal, timeoutMs: TIMEOUT_MS })
  try {
    const { version } = await settledOrAborted(connection.db.command({ buildInfo: 1 }), signal)
    const { localTime } = await settledOrAborted(connection.db.command({ hello: 1 }), signal)
    return { version: String(version), wallMs: Number(localTime) }
  } finally {
    await connection.close()
  }
}
