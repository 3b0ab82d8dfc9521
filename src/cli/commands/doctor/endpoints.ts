/**
 * Checks that all etcd or ZooKeeper endpoints belong to one cluster. A process talks to only one endpoint, so several
 * clusters would each elect a leader without anyone noticing.
 */
import type { BackendDescription } from '../../../url/description.ts'
import { backendKind } from '../../../url/kinds.ts'
import { bad, good, type Check } from '../../reporting/check.ts'
import { backendFrom } from '../../../url/backend-from.ts'

const REQUEST_TIMEOUT_MS = 3000

/** Returns undefined if all endpoints answer and belong to one cluster, or if none answers. */
export async function endpoints(description: BackendDescription): Promise<Check | undefined> {
  const kind = backendKind(description)
  const servers = [...new Set(kind?.servers?.(description))]
  const cluster = kind?.doctor?.cluster
  if (cluster === undefined || servers.length < 2) return undefined
  const singles = servers.map((server) => cluster.withOnly(description, server))
  const ask = () => Promise.all(singles.map((single) => scopeAt(single).catch(() => undefined)))
  const first = await ask()
  // On a busy machine, loading the client can use up the first request's time limit, so try again.
  const scopes = first.includes(undefined) ? await ask() : first
  const clusters = new Set(scopes.filter((scope) => scope !== undefined)).size
  const silent = servers.filter((_, place) => scopes[place] === undefined)
  if (clusters === 1 && silent.length > 0)
    return good(
      'endpoints',
      `warning: no answer from ${silent.join(', ')}; check the address, and that the server ${cluster.requirement ?? 'runs'}`,
    )
  if (clusters < 2) return undefined
  const found = servers.map((endpoint, place) => `${endpoint} (${scopes[place] ?? 'no answer'})`)
  return bad(
    'endpoints',
    `they belong to different clusters, and each elects a leader: ${found.join(', ')}`,
    `use the endpoints of one cluster; check ${cluster.setting} of the servers`,
  )
}

async function scopeAt(description: BackendDescription): Promise<string> {
  // Failures are ignored here because the `backend` check reports them.
  const backend = await backendFrom(description, {
    onBackgroundFailure: () => undefined,
    warn: () => undefined,
  })
  try {
    const { observer } = await backend.shareObserver({ signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    return observer.scope
  } finally {
    await backend.close()
  }
}
