/** Applies manifests to a real API server, and gives a test the credentials of their pods. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { KubernetesServer } from '../kubernetes.ts'

export interface KubernetesObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly labels?: Record<string, string>
  }
  readonly spec?: {
    readonly template?: { readonly spec: PodSpec }
    readonly volumeClaimTemplates?: readonly KubernetesObject[]
  }
}

interface PodSpec {
  readonly initContainers?: readonly object[]
  readonly containers: readonly object[]
  readonly volumes?: readonly object[]
}

const collections: Readonly<Record<string, string>> = {
  ServiceAccount: 'serviceaccounts',
  Role: 'roles',
  RoleBinding: 'rolebindings',
  FlowSchema: 'flowschemas',
  Service: 'services',
  Deployment: 'deployments',
}

function pathOf({ apiVersion, kind, metadata }: KubernetesObject): string {
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`
  const scope = metadata.namespace === undefined ? '' : `/namespaces/${metadata.namespace}`
  return `${root}${scope}/${collections[kind] ?? expect.fail(`no collection of ${kind}`)}`
}

export function objectsIn(yaml: string): readonly KubernetesObject[] {
  return parseAllDocuments(yaml).map((document) => document.toJS() as KubernetesObject)
}

/** The value of MANDATE_BACKEND in the Deployment. */
export function backendIn(objects: readonly KubernetesObject[]): string {
  return /"name":"MANDATE_BACKEND","value":"([^"]*)"/.exec(JSON.stringify(objects))?.[1] ?? ''
}

export async function apply(server: KubernetesServer, objects: readonly KubernetesObject[]): Promise<void> {
  for (const object of objects) {
    const known = await knownHere(server, object)
    await created(server, pathOf(known), known)
  }
}

/** Writes a kubeconfig for a service account, and returns its path. `url` may be that of a proxy. */
export async function accountKubeconfig(
  server: KubernetesServer,
  namespace: string,
  account: string,
  url = server.url,
): Promise<string> {
  const { body } = await server.call(
    'POST',
    `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`,
    {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: {},
    },
  )
  const { token } = (body as { status: { token: string } }).status
  const path = join(server.folder, `${namespace}-${account}-${new URL(url).port}.kubeconfig`)
  const ca = Buffer.from(server.authorities).toString('base64')
  const config = {
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace } }],
    clusters: [{ name: 'test', cluster: { server: url, 'certificate-authority-data': ca } }],
    users: [{ name: 'test', user: { token } }],
  }
  writeFileSync(path, JSON.stringify(config))
  return path
}

export async function minorVersion(server: KubernetesServer): Promise<number> {
  const { body } = await server.call('GET', '/version')
  return Number.parseInt((body as { minor: string }).minor, 10)
}

/** The same object for servers before Kubernetes 1.29, in which FlowSchemas were beta, and sidecars did not exist. */
export async function knownHere(
  server: KubernetesServer,
  object: KubernetesObject,
): Promise<KubernetesObject> {
  const minor = await minorVersion(server)
  if (minor >= 29) return object
  if (object.kind === 'FlowSchema') {
    const version = minor >= 26 ? 'v1beta3' : minor >= 23 ? 'v1beta2' : 'v1beta1'
    return { ...object, apiVersion: `flowcontrol.apiserver.k8s.io/${version}` }
  }
  const { spec } = object
  if (spec?.template === undefined) return object
  const { initContainers = [], containers } = spec.template.spec
  const plain = { ...spec.template.spec, initContainers: [], containers: [...initContainers, ...containers] }
  return { ...object, spec: { ...spec, template: { ...spec.template, spec: plain } } }
}

export async function created(server: KubernetesServer, path: string, object: object): Promise<void> {
  const { status, body } = await server.call('POST', path, object)
  expect({ status, said: status === 201 ? '' : body, path }).toEqual({ status: 201, said: '', path })
}
