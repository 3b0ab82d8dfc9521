/** Each process talks to one endpoint of etcd. Endpoints of several clusters would elect a leader each, unnoticed. */
import type { BackendDescription } from '../backends/description.ts'
import { backendFrom } from '../backends/index.ts'
import { bad, type Check } from './check.ts'

const ANSWER_MS = 3000

/** Undefined unless the endpoints that answer belong to different clusters. */
export async function etcdEndpoints(description: BackendDescription): Promise<Check | undefined> {
  if (description.type !== 'etcd' || description.endpoints.length < 2) return undefined
  const { endpoints } = description
  const scopes = await Promise.all(
    endpoints.map((endpoint) => scopeAt({ ...description, endpoints: [endpoint] }).catch(() => undefined)),
  )
  if (new Set(scopes.filter((scope) => scope !== undefined)).size < 2) return undefined
  const found = endpoints.map((endpoint, place) => `${endpoint} (${scopes[place] ?? 'no answer'})`)
  return bad(
    'endpoints',
    `they belong to different clusters, and each elects a leader: ${found.join(', ')}`,
    'give the endpoints of one cluster; check --initial-cluster of the servers',
  )
}

async function scopeAt(description: BackendDescription): Promise<string> {
  // The check `backend` reports failures.
  const backend = await backendFrom(description, {
    onBackgroundFailure: () => undefined,
    warn: () => undefined,
  })
  try {
    const { observer } = await backend.shareObserver({ signal: AbortSignal.timeout(ANSWER_MS) })
    return observer.scope
  } finally {
    await backend.close()
  }
}
