/** Two replicas of examples/controller on a real API server, with only the permissions in its manifests. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, request as httpsRequest } from 'node:https'
import type { ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join, resolve } from 'node:path'
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { Stage } from '../../cli/processes.ts'
import { startReplicas } from '../../examples/replicas.ts'
import { KubernetesServer } from '../kubernetes.ts'
import { accountKubeconfig, apply, backendIn, created, objectsIn } from './manifests.ts'

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const PODS = '/api/v1/namespaces/default/pods'
const POLL = { timeout: 60_000 }

const read = (file: string) =>
  readFileSync(resolve(import.meta.dirname, '../../../examples/controller', file), 'utf8')
const objects = [...objectsIn(read('manifests.yaml')), ...objectsIn(read('rbac.yaml'))]

let server: KubernetesServer
beforeAll(async () => {
  server = await KubernetesServer.start()
  await apply(server, objects)
}, 90_000)
afterAll(() => server.close())

/** Stands between one replica and the API server. It ends TLS, so that its faults can choose a request. */
async function startProxy(listDelayMs: number) {
  const state = {
    refusesLeases: false,
    /** While this is a list, writes of ConfigMaps wait in it. */
    heldWrites: undefined as (() => void)[] | undefined,
    /** While this is set, writes of ConfigMaps are refused with it as the reason. */
    refusal: undefined as string | undefined,
    watches: new Set<ServerResponse>(),
    lists: 0,
    forbidden: [] as string[],
  }
  const key = readFileSync(join(server.folder, 'certs/apiserver.key'))
  const proxy = createServer({ key, cert: server.authorities }, (request, response) => {
    const { method, url = '', headers } = request
    const forward = () => {
      const upstream = httpsRequest(
        `${server.url}${url}`,
        { method, headers, ca: server.authorities },
        (answer) => {
          if (answer.statusCode === 403) state.forbidden.push(`${method} ${url}`)
          response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders()
          answer.pipe(response)
        },
      )
      upstream.on('error', () => response.destroy())
      response.on('close', () => upstream.destroy())
      request.pipe(upstream)
    }
    if (state.refusesLeases && url.includes('/leases')) return void response.destroy()
    if (!url.startsWith(CONFIG_MAPS)) return forward()
    if (method === 'PUT' && state.heldWrites !== undefined) return void state.heldWrites.push(forward)
    if (method === 'PUT' && state.refusal !== undefined) {
      const status = { kind: 'Status', code: 403, message: state.refusal }
      return void response.writeHead(403, { 'content-type': 'application/json' }).end(JSON.stringify(status))
    }
    if (url.includes('watch=true'))
      state.watches.add(response.on('close', () => state.watches.delete(response)))
    else if (method === 'GET') {
      state.lists++
      return void setTimeout(forward, listDelayMs)
    }
    return forward()
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => proxy.close().closeAllConnections())
  return Object.assign(state, { url: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}` })
}

async function startPod(name: string, { listDelayMs = 0 } = {}) {
  await created(server, PODS, { metadata: { name }, spec: { containers: [{ name: 'main', image: 'none' }] } })
  const proxy = await startProxy(listDelayMs)
  const replicas = startReplicas('controller/main.js', 1, {
    KUBECONFIG: await accountKubeconfig(server, 'default', 'checksums-election', proxy.url),
    MANDATE_BACKEND: backendIn(objects),
    POD_NAME: name,
    POD_NAMESPACE: 'default',
    HOST: '127.0.0.1',
    PORT: '0',
  })
  const replica = await replicas.printed(/^listening/)
  const url = `http://127.0.0.1:${/\d+/.exec(replica.lines()[0] ?? '')?.[0]}`
  return {
    proxy,
    replica,
    printed: (line: RegExp) => replicas.printed(line),
    answer: async (): Promise<unknown> => (await fetch(url)).json(),
    /** Makes a ConfigMap, and resolves when this replica's write to it is held. The result lets that write pass. */
    async holdWrite(configMap: string): Promise<() => void> {
      const held: (() => void)[] = (proxy.heldWrites = [])
      await createConfigMap(configMap)
      await expect.poll(() => held.length, POLL).toBeGreaterThan(0)
      proxy.heldWrites = undefined
      return () => held.forEach((forward) => forward())
    },
  }
}

interface ConfigMap {
  readonly metadata: { readonly resourceVersion: string; readonly annotations?: Record<string, string> }
  readonly data: Record<string, string>
}

const configMap = (name: string, tea: string) => ({
  metadata: { name, labels: { 'example.com/checksum': 'true' } },
  data: { tea },
})
const createConfigMap = (name: string) => created(server, CONFIG_MAPS, configMap(name, '3'))
const stored = async (name: string) => (await server.call('GET', `${CONFIG_MAPS}/${name}`)).body as ConfigMap

it('manifests.yaml is what the command in its README prints', async () => {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const args = /^mandate (manifests .*)$/m.exec(read('README.md'))?.[1]?.split(' ') ?? []
  expect((await stage.finish(args)).stdout).toBe(read('manifests.yaml'))
})

it('waits for a slow list, and keeps one growing retry for an object whose writes are refused', async () => {
  const pod = await startPod('slow', { listDelayMs: 5000 })
  const retries = () => pod.replica.lines().filter((line) => line.startsWith('will retry refused'))
  const edit = async (tea: string): Promise<void> => {
    const { length } = retries()
    await server.call('PUT', `${CONFIG_MAPS}/refused`, configMap('refused', tea))
    await expect.poll(() => retries().length, POLL).toBeGreaterThan(length)
  }
  pod.proxy.refusal = 'the webhook denied the request'
  await createConfigMap('refused')
  await pod.printed(/^will retry refused in 4 s: HTTP-Code: 403: the webhook denied the request$/)
  expect(pod.proxy.lists).toBe(1)

  // Each edit is tried at once, and replaces the planned retry.
  for (const tea of ['4', '5', '6', '7']) await edit(tea)
  const delays = retries().map((line) => Number(/in (\d+) s/.exec(line)?.[1]))
  expect(delays.slice(0, 6)).toEqual([2, 4, 8, 16, 32, 60])

  // Another object has its own delay, and outlasts the retry after 4 s that the first edit has replaced.
  await createConfigMap('later')
  await pod.printed(/^will retry later/)
  const attempts = retries().length
  await pod.printed(/^will retry later in 8 s/)
  expect(retries()).toHaveLength(attempts)

  // A success resets the delay.
  pod.proxy.refusal = undefined
  await server.call('PUT', `${CONFIG_MAPS}/refused`, configMap('refused', '8'))
  await pod.printed(/^reconciled refused/)
  const { length } = retries()
  pod.proxy.refusal = 'denied again'
  await edit('9')
  expect(retries()[length]).toBe('will retry refused in 2 s: HTTP-Code: 403: denied again')

  for (const name of ['refused', 'later']) await server.call('DELETE', `${CONFIG_MAPS}/${name}`)
  pod.replica.process.kill('SIGTERM')
  expect(await pod.replica.ended, pod.replica.output).toBe(0)
})

it('only the leader reconciles, through a broken watch, a lost Lease, kill -9 and SIGTERM', async () => {
  const a = await startPod('a')
  await createConfigMap('first')
  await a.printed(/^reconciled first/)
  const b = await startPod('b')
  expect([await a.answer(), await b.answer()]).toEqual([{ leads: true }, { leads: false }])
  await expect
    .poll(async () => (await server.call('GET', `${PODS}/a`)).body, POLL)
    .toMatchObject({ metadata: { labels: { 'mandate.dev/leader': 'checksums' } } })

  // The watch breaks, and the leader still sees what changed meanwhile.
  await expect.poll(() => a.proxy.watches.size, POLL).toBe(1)
  for (const watch of a.proxy.watches) watch.destroy()
  await a.printed(/^will watch again/)
  await createConfigMap('unwatched')
  await a.printed(/^reconciled unwatched/)

  // A user's edit overtakes the controller's write, and survives it.
  const passStaleWrite = await a.holdWrite('edited')
  await server.call('PUT', `${CONFIG_MAPS}/edited`, configMap('edited', '4'))
  passStaleWrite()
  await a.printed(/^reconciled edited/)
  const checksum = createHash('sha256').update('{"data":{"tea":"4"}}').digest('hex')
  expect(await stored('edited')).toMatchObject({
    data: { tea: '4' },
    metadata: { annotations: { 'example.com/sha256': checksum } },
  })
  expect(b.proxy.lists).toBe(0)

  // The leader loses its Lease. It could still reach the ConfigMaps, but leaves them to its successor.
  a.proxy.refusesLeases = true
  await a.printed(/^stopped/)
  await expect.poll(() => a.proxy.watches.size, POLL).toBe(0)
  await createConfigMap('second')
  await b.printed(/^reconciled second/)
  expect([await a.answer(), await b.answer()]).toEqual([{ leads: false }, { leads: true }])
  expect(a.replica.lines().at(-1)).toBe('stopped')

  // The successor is killed, and the first replica begins again with a full list.
  const { lists } = a.proxy
  a.proxy.refusesLeases = false
  b.replica.process.kill('SIGKILL')
  await b.replica.ended
  await createConfigMap('third')
  await a.printed(/^reconciled third/)
  expect(a.proxy.lists).toBeGreaterThan(lists)

  // SIGTERM arrives during a write. The pause gives a replica that does not await its write time to release.
  const c = await startPod('c')
  const passLastWrite = await a.holdWrite('last')
  a.replica.process.kill('SIGTERM')
  await sleep(500)
  passLastWrite()
  expect(await a.replica.ended, a.replica.output).toBe(0)
  expect(a.replica.lines().slice(-2)).toEqual(['reconciled last', 'stopped'])
  await c.printed(/^started/)
  // A token is a resourceVersion too, so the two show the order of the write and the takeover.
  const token = /^started with token (\d+)/m.exec(c.replica.output)?.[1] ?? '0'
  expect(BigInt(token)).toBeGreaterThan(BigInt((await stored('last')).metadata.resourceVersion))
  await createConfigMap('fourth')
  await c.printed(/^reconciled fourth/)
  expect([a, b, c].flatMap(({ proxy }) => proxy.forbidden)).toEqual([])
}, 180_000)
