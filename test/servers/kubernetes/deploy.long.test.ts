/** The output of `mandate manifests` on a real API server, with a service account that has only the rights in it. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { findServer } from '../../../scripts/servers.mjs'
import { eventually } from '../../integration/loopback.ts'
import { Stage, job, until } from '../../cli/processes.ts'
import type { Mandate } from '../../cli/processes.ts'
import { KubernetesServer } from '../kubernetes.ts'
import { ServerProcess } from '../server-process.ts'
import {
  accountKubeconfig,
  apply,
  backendIn,
  created,
  knownHere,
  minorVersion,
  objectsIn,
  type KubernetesObject,
} from './manifests.ts'

let server: KubernetesServer
let stage: Stage
beforeAll(async () => {
  server = await KubernetesServer.start()
}, 90_000)
afterAll(() => server.close())
beforeEach(() => void (stage = new Stage()))
afterEach(() => stage.close())

/** Prints the manifests of an election and applies them. Returns the kubeconfig of their service account. */
async function deployed(name: string, ...flags: readonly string[]) {
  const namespace = `${name}-jobs`
  await server.namespace(namespace)
  const { stdout, code } = await stage.finish(['manifests', name, '--namespace', namespace, ...flags])
  expect(code).toBe(0)
  const objects = objectsIn(stdout)
  await apply(server, objects)
  const kubeconfig = await accountKubeconfig(server, namespace, `${name}-election`)
  return { namespace, backend: backendIn(objects), kubeconfig }
}

/** The pod for the kubelet. Without one it stays pending, but can still be labelled. */
async function pod(namespace: string, name: string): Promise<() => Promise<Record<string, string>>> {
  const path = `/api/v1/namespaces/${namespace}/pods`
  const spec = { containers: [{ name: 'main', image: 'none' }] }
  await created(server, path, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: 'x' } },
    spec,
  })
  return async () => {
    const { body } = await server.call('GET', `${path}/${name}`)
    return (body as KubernetesObject).metadata.labels ?? {}
  }
}

type Deployed = Awaited<ReturnType<typeof deployed>>

function inPod(
  { backend, kubeconfig, namespace }: Deployed,
  podName: string,
  args: readonly string[],
): Mandate {
  return stage.start(args, {
    MANDATE_BACKEND: backend,
    MANDATE_CANDIDATE_ID: podName,
    MANDATE_LOG_FORMAT: 'json',
    KUBECONFIG: kubeconfig,
    POD_NAME: podName,
    POD_NAMESPACE: namespace,
  })
}

async function untilLabelled(
  labels: () => Promise<Record<string, string>>,
  value: string | undefined,
  of: Mandate,
) {
  await eventually(`the label ${value}: ${of.stderr}`, async () => {
    return (await labels())['mandate.dev/leader'] === value || undefined
  })
}

const serve = (name: string): string[] => ['serve', name, '--http', '127.0.0.1:0', '--json']
const elected = (mandate: Mandate): Promise<void> =>
  until(
    () => mandate.events('elected').length > 0,
    'the election',
    () => mandate.stderr,
  )

describe('the manifests', () => {
  it('let a service account elect, label its pod and write events, and do nothing else', async () => {
    const all = await deployed(
      'billing',
      '--service',
      '--events',
      '--flow-schema',
      '--sidecar',
      '--preset',
      'fast',
    )
    const { namespace } = all
    const labels = await pod(namespace, 'billing-1')
    const leader = inPod(all, 'billing-1', serve('billing'))
    await elected(leader)
    await untilLabelled(labels, 'billing', leader)
    expect(await labels()).toMatchObject({ app: 'x' })
    leader.kill('SIGTERM')
    expect(await leader.ended).toBe(0)
    expect(await labels()).not.toHaveProperty('mandate.dev/leader')
    expect(leader.events('campaigning').filter(({ level }) => level !== 'info')).toEqual([])
    // The API server may write events of its own, such as one about the address of the Service.
    const { body } = await server.call(
      'GET',
      `/api/v1/namespaces/${namespace}/events?fieldSelector=involvedObject.kind=Lease`,
    )
    const { items } = body as {
      items: { message: string; reason: string; involvedObject: { kind: string } }[]
    }
    expect(items.map(({ message }) => message).toSorted()).toEqual([
      'billing-1 became leader',
      'billing-1 stopped leading',
    ])
    expect(items[0]).toMatchObject({
      reason: 'LeaderElection',
      involvedObject: { kind: 'Lease', name: 'billing', uid: expect.stringMatching(/^[\da-f-]{36}$/) },
    })

    const mayI = async (verb: string, group: string, resource: string, name = '', subresource = '') => {
      const review = {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SubjectAccessReview',
        spec: {
          user: `system:serviceaccount:${namespace}:billing-election`,
          resourceAttributes: { namespace, verb, group, resource, name, subresource },
        },
      }
      const answer = await server.call('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', review)
      return (answer.body as { status: { allowed: boolean } }).status.allowed
    }
    expect(await mayI('update', 'coordination.k8s.io', 'leases', 'billing')).toBe(true)
    expect(await mayI('patch', '', 'pods', 'billing-1', 'status')).toBe(true)
    for (const verb of ['delete', 'patch', 'list', 'deletecollection']) {
      expect(await mayI(verb, 'coordination.k8s.io', 'leases', 'billing')).toBe(false)
    }
    expect(await mayI('update', 'coordination.k8s.io', 'leases', 'another')).toBe(false)
    for (const verb of ['get', 'list', 'patch', 'update', 'delete', 'create']) {
      expect(await mayI(verb, '', 'pods', 'billing-1')).toBe(false)
    }
    expect(await mayI('get', '', 'secrets')).toBe(false)
  })

  it('work for `mandate run`: the command runs in one pod, and after its end in the other', async () => {
    const all = await deployed('nightly', '--service', '--preset', 'fast')
    const { namespace } = all
    const run = (name: string): Mandate =>
      inPod(all, name, ['run', 'nightly', '--grace', '100ms', '--', process.execPath, job])
    const labels = { a: await pod(namespace, 'nightly-a'), b: await pod(namespace, 'nightly-b') }
    const a = run('nightly-a')
    await a.commandPid()
    await untilLabelled(labels.a, 'nightly', a)
    const b = run('nightly-b')
    a.kill('SIGTERM')
    await a.ended
    await b.commandPid()
    await untilLabelled(labels.b, 'nightly', b)
    expect(await labels.a()).not.toHaveProperty('mandate.dev/leader')
  })

  it('the label of a dead process is removed by its successor, or by the next process in its pod', async () => {
    const all = await deployed('crash', '--service', '--preset', 'fast')
    const labels = { a: await pod(all.namespace, 'crash-a'), b: await pod(all.namespace, 'crash-b') }
    const first = inPod(all, 'crash-a', serve('crash'))
    await untilLabelled(labels.a, 'crash', first)
    first.kill('SIGKILL')
    await first.ended
    const next = inPod(all, 'crash-b', serve('crash'))
    await untilLabelled(labels.b, 'crash', next)
    await untilLabelled(labels.a, undefined, next)
    next.kill('SIGKILL')
    await next.ended
    // This id names no pod, so its process leaves the labels of other pods alone.
    const third = inPod(all, 'crash-a', [...serve('crash'), '--id', 'third'])
    await untilLabelled(labels.a, 'crash', third)
    expect(await labels.b()).toHaveProperty('mandate.dev/leader')
    const again = inPod(all, 'crash-b', serve('crash'))
    await untilLabelled(labels.b, undefined, again)
    expect(await labels.a()).toHaveProperty('mandate.dev/leader', 'crash')
  })
})

it('a pod of every shipped template is admitted under the restricted Pod Security Standard', async () => {
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
  await created(server, '/api/v1/namespaces', { metadata: { name: 'restricted', labels } })
  const dryRun = (spec: object) =>
    server.call('POST', '/api/v1/namespaces/restricted/pods?dryRun=All&fieldValidation=Strict', {
      metadata: { name: 'trial' },
      spec,
    })
  // Older servers do not enforce the standard.
  if ((await minorVersion(server)) >= 23)
    expect(await dryRun({ containers: [{ name: 'main', image: 'none' }] })).toMatchObject({ status: 403 })

  const texts = ['deploy/kubernetes', 'examples'].flatMap((top) => {
    const folder = resolve(import.meta.dirname, '../../..', top)
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.yaml'),
    )
    return files.map((file) => ({ file, text: readFileSync(join(folder, file), 'utf8') }))
  })
  texts.push({
    file: '--jobs',
    text: (await stage.finish(['manifests', 'billing', '--jobs', 'report'])).stdout,
  })
  const tried = []
  for (const { file, text } of texts)
    for (const object of objectsIn(text)) {
      const { spec } = await knownHere(server, object)
      if (spec?.template === undefined) continue
      // The controller of a StatefulSet adds a volume for each claim.
      const claims = (spec.volumeClaimTemplates ?? []).map(({ metadata: { name } }) => ({
        name,
        persistentVolumeClaim: { claimName: name },
      }))
      const { volumes = [], ...rest } = spec.template.spec
      const { status, body } = await dryRun({ ...rest, volumes: [...volumes, ...claims] })
      expect(status, `${file}: ${JSON.stringify(body)}`).toBe(201)
      tried.push(file)
    }
  expect(tried).toEqual(
    expect.arrayContaining(['sidecar/deployment.yaml', 'embedded-cluster/statefulset.yaml', '--jobs']),
  )
})

it('without the right to label, or without a pod, it leads and reports what is missing', async () => {
  const all = await deployed('bare', '--preset', 'fast')
  const wants = { ...all, backend: `${all.backend}&leader-label=mandate.dev/leader=bare&events=true` }
  const leader = inPod(wants, 'bare-1', serve('bare'))
  await elected(leader)
  await until(
    () => leader.stderr.includes('pods/status') && leader.stderr.includes('events, create'),
    'the missing rights',
    () => leader.stderr,
  )
  const { url } = JSON.parse(leader.stdout) as { url: string }
  expect((await fetch(`${url}/leader`)).status).toBe(200)
  leader.kill('SIGTERM')
  expect(await leader.ended).toBe(0)
})

it('while the API server hangs it answers 503 but stays alive and ready, and then leads again', async () => {
  const all = await deployed('outage', '--preset', 'fast')
  const leader = inPod(all, 'outage-1', [...serve('outage'), '--livez-tolerance', '1s'])
  await elected(leader)
  const { url } = JSON.parse(leader.stdout) as { url: string }
  const status = async (path: string): Promise<number> => (await fetch(`${url}${path}`)).status
  const first = await fetch(`${url}/leader`).then((answer) => answer.json() as Promise<Answer>)
  server.api.signal('SIGSTOP')
  try {
    await eventually('the end of the leadership', async () => (await status('/leader')) === 503 || undefined)
    // Like a kubelet, for longer than the lease and the tolerated time after it.
    for (let probes = 0; probes < 50; probes++) {
      expect(await status('/livez')).toBe(200)
      expect(await status('/readyz')).toBe(200)
      expect(await status('/leader')).toBe(503)
      await sleep(100)
    }
  } finally {
    server.api.signal('SIGCONT')
  }
  await eventually('the next leadership', async () => (await status('/leader')) === 200 || undefined)
  const next = await fetch(`${url}/leader`).then((answer) => answer.json() as Promise<Answer>)
  expect(BigInt(next.candidate.token)).toBeGreaterThan(BigInt(first.candidate.token))
})

const clientGo = findServer('client-go')?.programs['candidate']

it.runIf(clientGo)(
  'it names a leading client-go candidate, and leads after that one has released (needs client-go)',
  async () => {
    const all = await deployed('mixed', '--preset', 'fast')
    const lease = [
      '-kubeconfig',
      server.kubeconfig('admin'),
      '-ns',
      all.namespace,
      '-lease',
      'mixed',
      '-id',
      'go-1',
    ]
    const timing = [
      '-lease-duration',
      '2s',
      '-renew-deadline',
      '1500ms',
      '-retry-period',
      '300ms',
      '-release',
    ]
    const go = new ServerProcess('go-1', { program: clientGo ?? '', args: [...lease, ...timing] })
    go.start()
    try {
      await eventually('go-1 leading', () => go.log().includes('go-1 leading') || undefined)
      const ours = inPod(all, 'mixed-1', [...serve('mixed'), '--compat', 'leader-elector'])
      await until(
        () => ours.stdout.includes('\n'),
        'the address',
        () => ours.stderr,
      )
      const { url } = JSON.parse(ours.stdout) as { url: string }
      const name = (): Promise<string> => fetch(`${url}/`).then((answer) => answer.text())
      await eventually('its name', async () => (await name()) === '{"name":"go-1"}' || undefined)
      expect((await fetch(`${url}/leader`)).status).toBe(503)
      await go.kill('SIGTERM')
      await eventually('our name', async () => (await name()) === '{"name":"mixed-1"}' || undefined)
    } finally {
      await go.kill()
    }
  },
)

it('doctor finds no problem, and prints the version', async () => {
  const env = { KUBECONFIG: server.kubeconfig('admin'), MANDATE_BACKEND: 'k8s://default' }
  const { code, stdout } = await stage.finish(['doctor'], env)
  expect(stdout).toMatch(/^version +ok +kubernetes v\d/m)
  expect(stdout).toMatch(/^store clock +ok/m)
  expect(code).toBe(0)
})

it('doctor finds a misspelt namespace, although it only reads', async () => {
  const env = { KUBECONFIG: server.kubeconfig('admin'), MANDATE_BACKEND: 'k8s://defualt' }
  const { code, stdout } = await stage.finish(['doctor', 'billing'], env)
  expect(stdout).toMatch(/^namespace +PROBLEM +'defualt' does not exist/m)
  expect(code).toBe(1)
})

interface Answer {
  readonly candidate: { readonly token: string }
}
