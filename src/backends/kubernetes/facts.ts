import { textOf } from '../../clients/http.ts'
import { ANSWER_MAX_BYTES, factsIn } from '../../runtime/http-facts.ts'
import type { ClusterAccess } from './access/access.ts'
import { findAccess } from './access/find-access.ts'
import { ApiClient } from './api-client.ts'
import { ApiFailure } from './api-failure.ts'
import type { StoreFacts } from '../../contract/store-facts.ts'

interface Target {
  readonly context?: string | undefined
  readonly namespace?: string | undefined
}

export async function kubernetesFacts(
  { context, namespace }: Target,
  signal: AbortSignal,
): Promise<StoreFacts> {
  const client = new ApiClient(await accessOf(context, signal))
  try {
    const answer = await client.stream({ method: 'GET', path: '/version', signal })
    const facts = factsIn(await textOf(answer.body, ANSWER_MAX_BYTES), 'gitVersion', answer.headers.date)
    if (namespace === undefined || !(await isMissing(client, namespace, signal))) return facts
    const problem = {
      name: 'namespace',
      found: `'${namespace}' does not exist`,
      fix: 'create it, or name another one',
    }
    return { ...facts, problems: [problem] }
  } finally {
    await client.close()
  }
}

/** The client certificate of the kubeconfig, as PEM. */
export async function kubeconfigCertificate(
  { context }: Target,
  signal: AbortSignal,
): Promise<string | undefined> {
  const access = await accessOf(context, signal)
  const { certificate } = await access.credentials({ renew: false, signal })
  return certificate
}

/** Checks whether the namespace is missing. Reading an election cannot tell, because it then just looks vacant. */
function isMissing(client: ApiClient, namespace: string, signal: AbortSignal): Promise<boolean> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}`
  return client.stream({ method: 'GET', path, signal }).then(
    (found) => textOf(found.body, ANSWER_MAX_BYTES).then(() => false),
    (error: unknown) => error instanceof ApiFailure && error.status === 404,
  )
}

function accessOf(context: string | undefined, ended: AbortSignal): Promise<ClusterAccess> {
  return findAccess({
    env: process.env,
    context,
    ended,
    nowMs: () => performance.now(),
    wallMs: () => Date.now(),
  })
}
