/** `serve --health-url`: a sidecar campaigns only while its program answers. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { RequestListener } from 'node:http'
import { createSecureServer as createHttp2Server } from 'node:http2'
import { createServer as createSecureServer } from 'node:https'
import { createServer as createTcpServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { Authority } from '../integration/authority.ts'
import { answers, get, led } from './ask.ts'
import { Cluster, peerIds } from './cluster.ts'
import { Stage, until } from './processes.ts'

let stage: Stage
beforeEach(() => void (stage = new Stage()))
afterEach(() => stage.close())

const inMemory = { MANDATE_BACKEND: 'memory://' }
const quick = ['--health-interval', '50ms', '--health-failures', '1', '--health-successes', '1']
/** A busy machine neither ends the lease nor fails a check. */
const generous = ['--lease', '60s', '--health-timeout', '30s']

const status =
  (code: number): RequestListener =>
  (_request, response) =>
    void response.writeHead(code).end()

/** A program whose handler the test can replace. */
async function startProgram(handler: RequestListener) {
  const server = createServer((request, response) => {
    program.requests.push(request.url ?? '')
    program.handler(request, response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const stop = (): void => server.close().closeAllConnections()
  onTestFinished(stop)
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/healthz`
  const program = { handler, url, stop, requests: [] as string[] }
  return program
}

async function startSidecar(flags: readonly string[], env: NodeJS.ProcessEnv = inMemory) {
  const output = ['--http', '127.0.0.1:0', '--json', '--log-format', 'json']
  const serve = stage.start(['serve', 'billing', ...output, ...flags], env)
  const log = (): string => serve.stderr
  await until(() => serve.stdout.includes('\n'), 'the address', log)
  const { url } = JSON.parse(serve.stdout) as { readonly url: string }
  const logs = (text: string): Promise<void> => until(() => log().includes(text), text, log)
  return { serve, url, logs }
}

test('waits for its program, and is live and ready meanwhile', async () => {
  const program = await startProgram(status(503))
  const flags = ['--health-url', `${program.url}?k=hunter2`, ...quick, ...generous]
  const { serve, url, logs } = await startSidecar(flags)
  await logs('unhealthy, so this candidate does not campaign: the health URL answered with status 503')
  await answers(serve, url, '/readyz', led)
  expect((await get(url, '/livez')).status).toBe(200)
  expect((await get(url, '/leader')).status).toBe(503)
  expect((await get(url, '/metrics')).text).toMatch(/^mandate_background_failures_total\S* 0$/m)

  program.handler = status(204)
  await answers(serve, url, '/leader', led)
  expect(program.requests[0]).toBe('/healthz?k=hunter2')
  expect(serve.stderr).not.toContain('hunter2')
})

test('logs each new cause once, then the recovery, and exports its health', async () => {
  const program = await startProgram(status(503))
  const { serve, url, logs } = await startSidecar(['--health-url', program.url, ...quick, ...generous])
  const hasGauge = (value: number) =>
    answers(serve, url, '/metrics', ({ text }) =>
      text.includes(`mandate_candidate_healthy{election="billing"} ${value}\n`),
    )
  await logs('status 503')
  program.handler = status(404)
  await logs('status 404')
  const checks = program.requests.length
  await until(() => program.requests.length > checks + 2, 'further checks')
  await hasGauge(0)
  program.handler = status(200)
  await logs('healthy now')
  await hasGauge(1)
  expect(serve.events().filter(({ reason }) => String(reason).endsWith('healthy'))).toMatchObject([
    { level: 'warn', reason: 'unhealthy', msg: expect.stringMatching(/does not campaign: .* 503$/) },
    { level: 'warn', reason: 'unhealthy', msg: expect.stringMatching(/is still unhealthy: .* 404$/) },
    { level: 'info', reason: 'healthy', msg: 'this candidate is healthy now' },
  ])
  program.handler = status(500)
  await hasGauge(0)
})

test('accepts a certificate for the name of a Service on loopback', async () => {
  const { certFile, keyFile } = new Authority(join(stage.folder, 'ca')).issue('billing.jobs.svc')
  const server = createSecureServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) }, status(200))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const probe = `https://127.0.0.1:${(server.address() as AddressInfo).port}/healthz`
  const { serve, url } = await startSidecar(['--health-url', probe, ...quick, ...generous])
  await answers(serve, url, '/leader', led)
})

test('checks a program that speaks only HTTP/2', async () => {
  const { certFile, keyFile } = new Authority(join(stage.folder, 'ca')).issue('billing.jobs.svc')
  let code: number | undefined
  const server = createHttp2Server(
    { cert: readFileSync(certFile), key: readFileSync(keyFile) },
    (_, response) => {
      if (code !== undefined) response.writeHead(code).end('text')
    },
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const probe = `https://127.0.0.1:${(server.address() as AddressInfo).port}/healthz`
  const flags = ['--lease', '60s', '--health-timeout', '1s']
  const { serve, url, logs } = await startSidecar(['--health-url', probe, ...quick, ...flags])
  await logs('unhealthy')
  code = 503
  await logs('the health URL answered with status 503')
  code = 200
  await answers(serve, url, '/leader', led)
})

test('accepts an answer whose lines end without a carriage return', async () => {
  const server = createTcpServer((socket) =>
    socket.on('error', () => undefined).once('data', () => socket.end('HTTP/1.1 200 OK\n\nok\n')),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const probe = `http://127.0.0.1:${(server.address() as AddressInfo).port}/healthz`
  const { serve, url } = await startSidecar(['--health-url', probe, ...quick, ...generous])
  await answers(serve, url, '/leader', led)
})

test.for([{ connection: 'upgrade', upgrade: 'websocket' }, {}])(
  'counts status 101 with the headers %o as a failure, and keeps checking',
  async (headers) => {
    const program = await startProgram((_request, response) => void response.writeHead(101, headers).end())
    const { serve, url, logs } = await startSidecar(['--health-url', program.url, ...quick, ...generous])
    await logs('the health URL answered with status 101')
    program.handler = status(200)
    await answers(serve, url, '/leader', led)
  },
)

test('hands over when its program dies, but only after its last answer has expired', async () => {
  const env = { MANDATE_BACKEND: `local://${stage.folder}/store` }
  const program = await startProgram(status(200))
  const times = ['--valid-for', '3s', '--livez-tolerance', '1s', ...quick, ...generous]
  const first = await startSidecar(['--health-url', program.url, ...times], env)
  await answers(first.serve, first.url, '/leader', led)
  const second = await startSidecar(['--lease', '60s'], env)

  const askedAtMs = performance.now()
  expect((await get(first.url, '/leader')).text).toContain('"validForMs":3000')
  program.stop()
  for (let hasMoved = false; !hasMoved; hasMoved = led(await get(second.url, '/leader')))
    expect((await get(first.url, '/livez')).status).toBe(200)
  expect(performance.now() - askedAtMs).toBeGreaterThan(3000)
  expect(first.serve.events('lost')).toMatchObject([{ reason: 'unhealthy' }])
  expect((await get(first.url, '/leader')).status).toBe(503)
})

test('does not follow a redirect', async () => {
  const program = await startProgram((_request, response) => {
    response.writeHead(302, { location: '/login' }).end()
  })
  const { logs } = await startSidecar(['--health-url', program.url, ...quick, ...generous])
  await logs('status 302, and redirects are not followed')
  expect(program.requests).not.toContain('/login')
})

test.for<[string, RequestListener]>([
  ['before its answer', () => undefined],
  ['within its answer', (_request, response) => void response.write('o')],
])('gives up on a program that hangs %s, and leads once it has recovered', async ([, hang]) => {
  const program = await startProgram(hang)
  const { serve, url, logs } = await startSidecar(['--health-url', program.url, ...quick])
  await logs('no answer within 1000 ms')
  program.handler = status(200)
  await answers(serve, url, '/leader', led)
})

test.for(['raft', 'paxos'])('%s peers whose programs are down still vote', async (engine) => {
  const cluster = await Cluster.plan(stage, '', engine)
  const [up, down] = await Promise.all([startProgram(status(200)), startProgram(status(500))])
  const sidecars = await Promise.all(
    peerIds.map((id) => {
      const flags = ['--self', id, '--data', `./data/${id}`, '--health-url', (id === 'c' ? up : down).url]
      return startSidecar(flags, { MANDATE_BACKEND: cluster.url })
    }),
  )
  for (const { serve, url } of sidecars) {
    await answers(serve, url, '/leader', ({ text }) => text.includes('"leader":{"id":"c"'))
    await answers(serve, url, '/readyz', led)
  }
})

test('an observer and `run` ignore the URL with a warning', async () => {
  const program = await startProgram(status(503))
  const env = { ...inMemory, MANDATE_HEALTH_URL: program.url }
  const warning = 'the health URL (variable MANDATE_HEALTH_URL) has no effect'
  await (await startSidecar(['--observe'], env)).logs(warning)
  const { code, stderr } = await stage.finish(['run', 'job', '--lease', '60s', '--', 'true'], env)
  expect(code).toBe(0)
  expect(stderr).toContain(warning)
  expect(program.requests).toEqual([])
})

test('warns of a health flag without a URL', async () => {
  const { logs, serve, url } = await startSidecar(['--health-failures', '2'])
  await logs('has no effect')
  expect((await get(url, '/metrics')).text).not.toContain('mandate_candidate_healthy')
  expect(serve.stderr).toContain('the flag --health-failures has no effect: add --health-url URL')
})

test('`config print` hides the query', async () => {
  const { stdout } = await stage.finish(['config', 'print', '--health-url', 'http://127.0.0.1/up?k=hunter2'])
  expect(stdout).toMatch(/health\.url +http:\/\/127\.0\.0\.1\/up\?\*\*\* /)
})
