/** Reads the version and the clock of a store that speaks HTTP. */
import { agentWith, destroyAgents, exchange, textOf } from '../clients/http.ts'
import type { StoreFacts } from '../contract/store-facts.ts'

export const ANSWER_MAX_BYTES = 1024 * 1024

interface FactsRequest {
  readonly host: string
  readonly port: number | undefined
  readonly path: string
  readonly tls: true | Parameters<typeof agentWith>[0]
  readonly headers?: Readonly<Record<string, string>>
  readonly signal: AbortSignal
}

/** `versionField` names the member of the JSON answer that holds the version, at any depth. */
export async function httpFacts(
  { tls, ...request }: FactsRequest,
  versionField: string,
): Promise<StoreFacts> {
  const agent = agentWith(tls === true ? {} : tls)
  try {
    const answer = await exchange({ ...request, agent }, undefined)
    return factsIn(await textOf(answer, ANSWER_MAX_BYTES), versionField, answer.headers.date)
  } finally {
    await destroyAgents([agent])
  }
}

export function factsIn(json: string, versionField: string, dateHeader = ''): StoreFacts {
  return {
    version: new RegExp(`"${versionField}"\\s*:\\s*"([^"]+)"`).exec(json)?.[1],
    // The Date header is rounded down to whole seconds, so adding half a second gives the best estimate.
    wallMs: Date.parse(dateHeader) + 500,
  }
}
