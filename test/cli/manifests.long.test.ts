import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { FakeApiServer } from '../kubernetes/fake-api-server.ts'
import { answers, led } from './ask.ts'
import { imageIn, mayMount, startContainer, type PodSpec } from './pod.ts'
import { Stage, until } from './processes.ts'

let stage: Stage
beforeEach(() => void (stage = new Stage()))
afterEach(() => stage.close())

const kinds = (text: string) =>
  parseAllDocuments(text).map((document) => (document.toJS() as { readonly kind: string }).kind)

test('prints only objects for kubectl on stdout', async () => {
  const { code, stdout, stderr } = await stage.finish([
    'manifests',
    'billing',
    '--namespace',
    'jobs',
    '--service',
  ])
  expect(stderr).toBe('')
  expect(code).toBe(0)
  expect(kinds(stdout)).toEqual(['ServiceAccount', 'Role', 'RoleBinding', 'Service', 'Deployment'])
})

test('warns of a flag that a shell has left empty', async () => {
  const { code, stderr } = await stage.finish(['manifests', 'billing', '--image', ''])
  expect(stderr).toContain('--image is empty')
  expect(code).toBe(0)
})

test.each([
  ['--mandate-image', 'mandate:1'],
  ['--health-url', 'http://127.0.0.1:8080/healthz'],
])('warns of %s without a sidecar', async (flag, value) => {
  const { stderr } = await stage.finish(['manifests', 'billing', flag, value])
  expect(stderr).toContain(`${flag} has no effect without --sidecar`)
})

test('writes the same objects as files, with a kustomization that lists them', async () => {
  const printed = await stage.finish(['manifests', 'billing', '--sidecar'])
  const written = await stage.finish(['manifests', 'billing', '--json'], {
    MANDATE_SIDECAR: 'true',
    MANDATE_OUT: 'deploy',
  })
  expect(written.code).toBe(0)
  const { folder, files } = JSON.parse(written.stdout) as { folder: string; files: readonly string[] }
  expect(folder).toBe(join(stage.folder, 'deploy'))
  expect(files.at(-1)).toBe('kustomization.yaml')
  const objects = files.slice(0, -1)
  expect(objects.map((file) => readFileSync(join(folder, file), 'utf8')).join('---\n')).toBe(printed.stdout)
  const kustomization = readFileSync(join(folder, 'kustomization.yaml'), 'utf8')
  expect(parseAllDocuments(kustomization)[0]?.toJS()).toMatchObject({ resources: objects })
})

test('keeps the content of a file that it replaces, also when it runs again', async () => {
  writeFileSync(join(stage.folder, 'deployment.yaml'), 'mine')
  const write = async (...flags: string[]) =>
    (await stage.finish(['manifests', 'billing', '--out', '.', ...flags])).stderr
  expect(await write()).toContain('deployment.yaml.old')
  expect(await write()).not.toContain('replaced')
  expect(await write('--replicas', '5')).toContain('deployment.yaml.old2')
  expect(readFileSync(join(stage.folder, 'deployment.yaml.old'), 'utf8')).toBe('mine')
})

test('wrong arguments end with the matching exit code, and print no object', async () => {
  writeFileSync(join(stage.folder, 'taken'), '')
  const refused: readonly (readonly [number, RegExp, readonly string[]])[] = [
    [64, /used for Kubernetes objects/, ['Billing']],
    [64, /missing required argument/, []],
    [78, /--replicas/, ['billing', '--replicas', 'many']],
    [78, /--out: cannot write/, ['billing', '--out', 'taken/deploy']],
  ]
  for (const [code, message, args] of refused) {
    const got = await stage.finish(['manifests', ...args])
    expect(got).toMatchObject({ code, stdout: '', stderr: expect.stringMatching(message) })
  }
})

describe.runIf(mayMount)(
  'with the files of deploy/Dockerfile, its user and a read-only root (needs root)',
  () => {
    let server: FakeApiServer
    beforeEach(async () => void (server = await FakeApiServer.start()))
    afterEach(() => server.close())

    /** The settings that the kubelet gets, and the connection to an API server. */
    async function podOf(...flags: readonly string[]) {
      const { stdout } = await stage.finish(['manifests', 'billing', ...flags])
      const { spec } = parseAllDocuments(stdout).at(-1)!.toJS() as { spec: { template: { spec: PodSpec } } }
      const config = {
        'current-context': 'test',
        contexts: [{ name: 'test', context: { cluster: 'test' } }],
        clusters: [{ name: 'test', cluster: { server: server.url } }],
      }
      const surroundings = {
        env: { KUBECONFIG: '/tmp/kubeconfig' },
        files: { kubeconfig: JSON.stringify(config) },
      }
      return { pod: spec.template.spec, surroundings }
    }

    test('`mandate run` leads, its program can write only to /tmp, and both end on SIGTERM', async () => {
      const { pod, surroundings } = await podOf()
      const program = `
      const tryIn = (folder) => { try { require('fs').writeFileSync(folder + '/file', ''); return 'written' } catch ({ code }) { return code } }
      process.on('SIGTERM', () => process.exit(0))
      setInterval(() => undefined, 1000)
      const written = ['/tmp', '/opt/program'].map(tryIn)
      console.log(JSON.stringify({ event: 'start', pid: process.pid, user: process.getuid() + ':' + process.getgid(), written }))`
      const container = startContainer(stage, pod, pod.containers[0]!, { ...surroundings, program })
      await container.commandPid()
      const { user } = imageIn(join(stage.folder, 'compared'))
      expect(container.told('start')).toMatchObject([{ user, written: ['written', 'EROFS'] }])
      container.kill('SIGTERM')
      expect(await container.ended, container.stderr).toBe(0)
      expect(container.events('resigned')).toHaveLength(1)
    })

    test('`mandate run` with --probes is ready when it has reached the API server', async () => {
      const { pod, surroundings } = await podOf('--probes')
      const [given] = pod.containers
      // Another program may use the port of the manifest on this machine.
      const args = given!.args.map((arg) => (arg === ':4040' ? '127.0.0.1:0' : arg))
      const program = `console.log(JSON.stringify({ event: 'start', pid: process.pid })); setInterval(() => undefined, 1000)`
      const container = startContainer(stage, pod, { ...given!, args }, { ...surroundings, program })
      await container.commandPid()
      const url = container
        .events()
        .flatMap(({ msg }) => /^answering on (.*)$/.exec(String(msg))?.[1] ?? [])[0]
      await answers(container, url ?? '', '/readyz', led)
    })

    test('`mandate run` accepts the times of the shortest preset', async () => {
      const { pod, surroundings } = await podOf('--preset', 'fast')
      const program = `console.log(JSON.stringify({ event: 'start', pid: process.pid }))`
      const container = startContainer(stage, pod, pod.containers[0]!, { ...surroundings, program })
      expect(await container.commandPid(), container.stderr).toBeGreaterThan(0)
    })

    test('`mandate serve` answers the probes without a writable folder, and ends on SIGTERM', async () => {
      const { pod, surroundings } = await podOf('--sidecar')
      const sidecar = pod.initContainers![0]!
      // Another program may use the port of the manifest on this machine.
      const args = [...sidecar.args.map((arg) => (arg === ':4040' ? '127.0.0.1:0' : arg)), '--json']
      const container = startContainer(stage, pod, { ...sidecar, args }, surroundings)
      await until(
        () => container.events('elected').length > 0,
        'the election',
        () => container.stderr,
      )
      const { url } = JSON.parse(container.stdout) as { readonly url: string }
      for (const path of ['/readyz', '/livez']) expect((await fetch(`${url}${path}`)).status).toBe(200)
      container.kill('SIGTERM')
      expect(await container.ended, container.stderr).toBe(0)
    })
  },
)
