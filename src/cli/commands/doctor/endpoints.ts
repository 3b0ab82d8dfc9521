/** A process talks to one endpoint of etcd or ZooKeeper. Those of several clusters would elect a leader each, unnoticed. */
import type { BackendDescription } from '../../../url/description.ts'
import { backendFrom } from '../../../url/index.ts'
import { bad, good, type Check } from '../../diagnosis/check.ts'

const ANSWER_MS = 3000

/** Undefined if all endpoints answer for one cluster, or if none answers. */
export async function endpoints(description: BackendDescription): Promise<Check | undefined> {
  const singles = [...singlesOf(description)]
  if (singles.length < 2) return undefined
  const ask = () => Promise.all(singles.map(([, single]) => scopeAt(single).catch(() => undefined)))
  const first = await ask()
  // On a busy machine, loading the client can take all the time of the first question.
  const scopes = first.includes(undefined) ? await ask() : first
  const clusters = new Set(scopes.filter((scope) => scope !== undefined)).size
  const silent = singles.filter((_, place) => scopes[place] === undefined).map(([endpoint]) => endpoint)
  if (clusters === 1 && silent.length > 0)
    return good(
      'endpoints',
      `warning: no answer from ${silent.join(', ')}; check the address, and that the server runs${description.type === 'etcd' ? ' and is no learner' : ''}`,
    )
  if (clusters < 2) return undefined
  const found = singles.map(([endpoint], place) => `${endpoint} (${scopes[place] ?? 'no answer'})`)
  const setting = description.type === 'etcd' ? '--initial-cluster' : 'the lines server.N'
  return bad(
    'endpoints',
    `they belong to different clusters, and each elects a leader: ${found.join(', ')}`,
    `give the endpoints of one cluster; check ${setting} of the servers`,
  )
}

/** By endpoint, the backend with that one alone. */
function singlesOf(all: BackendDescription): ReadonlyMap<string, BackendDescription> {
  if (all.type === 'etcd') return new Map(all.endpoints.map((one) => [one, { ...all, endpoints: [one] }]))
  return new Map(all.type === 'zookeeper' ? all.servers.map((one) => [one, { ...all, servers: [one] }]) : [])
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
