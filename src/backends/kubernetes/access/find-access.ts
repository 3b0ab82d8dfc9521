import { MandateError } from '../../../errors.ts'
import type { ClusterAccess } from './access.ts'
import { fromClientNode, type KubeConfigLike } from './client-node.ts'
import { inCluster } from './in-cluster.ts'
import { fromKubeconfig, type KubeconfigSurroundings } from './kubeconfig.ts'

export interface AccessRequest extends KubeconfigSurroundings {
  readonly kubeconfig?: string | KubeConfigLike | undefined
}

/**
 * The order is that of kubectl: a kubeconfig named by an option or by `KUBECONFIG`, then the pod's service account,
 * then ~/.kube/config.
 * @throws INVALID_OPTIONS if none of them exists
 */
export async function findAccess(request: AccessRequest): Promise<ClusterAccess> {
  const { kubeconfig, context } = request
  if (typeof kubeconfig === 'object') {
    if (context === undefined) return fromClientNode(kubeconfig)
    const expected = 'no context beside a KubeConfig object: call its setCurrentContext()'
    const message = `context is ${JSON.stringify(context)}: give ${expected}`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'context', value: context, expected })
  }
  const env = kubeconfig === undefined ? request.env : { ...request.env, KUBECONFIG: kubeconfig }
  const isAskedFor = context !== undefined || (env['KUBECONFIG'] ?? '') !== ''
  const found = (isAskedFor ? undefined : inCluster(request)) ?? (await fromKubeconfig({ ...request, env }))
  if (found !== undefined) return found
  const expected = 'a service account (in a pod), or a kubeconfig named by KUBECONFIG or at ~/.kube/config'
  throw new MandateError('INVALID_OPTIONS', `no access to Kubernetes was found: this needs ${expected}`, {
    option: 'KUBECONFIG',
    value: env['KUBECONFIG'],
    expected,
  })
}
