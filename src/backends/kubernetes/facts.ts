import { fieldsOf } from '../../clients/foreign-data.ts'
import { textOf } from '../../clients/http.ts'
import { ANSWER_MAX_BYTES, factsIn } from '../../runtime/http-facts.ts'
import type { ClusterAccess } from './access/access.ts'
import { findAccess } from './access/find-access.ts'
import { ApiClient } from './api-client.ts'
import { ApiFailure } from './api-failure.ts'
import { collectionPath, lockFormats, type LockKind } from './lock-format.ts'
import type { StoreFacts } from '../../contract/store-facts.ts'

interface Target {
  readonly context?: string | undefined
  readonly namespace?: string | undefined
  readonly lease?: string | undefined
  readonly lock?: LockKind | undefined
}

export async function kubernetesFacts(
  { context, namespace }: Target,
  signal: AbortSignal,
): Promise<StoreFacts> {
  const client = new ApiClient(await accessOf(context, signal))
  try {
    const answer = await client.stream({ method: 'GET', path: '/version', signal })
    const facts = factsIn(await textOf(answer.body, ANSWER_MAX_BYTES), 'gitVersion', answer.headers.date)
    // Reading an election cannot tell that its namespace is missing, because it then just looks vacant.
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace ?? '')}`
    if (namespace === undefined || !(await isMissing(client, path, signal))) return facts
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

/**
 * Returns the rules that this account's Role needs before it can lead `election`, as lines of YAML. It asks with a
 * SelfSubjectAccessReview, which every account may send, and which stores nothing.
 */
export async function missingRules(target: Target, election: string, signal: AbortSignal): Promise<string[]> {
  const access = await accessOf(target.context, signal)
  const { namespace = access.namespace, lease = election, lock = 'lease' } = target
  const { apiGroup: group, resource } = lockFormats[lock]
  const client = new ApiClient(access)
  const ruleIfDenied = async (verb: string, name?: string): Promise<string[]> => {
    const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'
    const body = { spec: { resourceAttributes: { namespace, group, resource, verb, name } } }
    const status = fieldsOf(fieldsOf(await client.call({ method: 'POST', path, body, signal }))['status'])
    if (status['allowed'] !== false || status['evaluationError']) return []
    const names = name === undefined ? '' : ` resourceNames: ['${name}'],`
    return [`- { apiGroups: ['${group}'], resources: ['${resource}'],${names} verbs: ['${verb}'] }`]
  }
  try {
    const isNew = await isMissing(client, `${collectionPath(lockFormats[lock], namespace)}/${lease}`, signal)
    // Kubernetes authorizes `create` before it knows the name.
    return [...(isNew ? await ruleIfDenied('create') : []), ...(await ruleIfDenied('update', lease))]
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

function isMissing(client: ApiClient, path: string, signal: AbortSignal): Promise<boolean> {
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
