import { onTestFinished } from 'vitest'
import { testRollingDeploys } from '../../support/deploys/rolling-deploys.ts'
import { KubernetesServer } from '../kubernetes.ts'

testRollingDeploys(async () => {
  const server = await KubernetesServer.start()
  onTestFinished(() => server.close())
  return () => ({ MANDATE_BACKEND: 'k8s://default', KUBECONFIG: server.kubeconfig('admin') })
})
