/**
 * Takes every web server that the manual or an example prints through a failover of the database and then a deploy. The
 * programs run as printed. The test only adds a loop, and a route with a lock where the program has none.
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Pool } from 'pg'
import { afterAll, beforeAll, it, vi } from 'vitest'
import { createMandate } from '../../../src/app/index.ts'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/index.ts'
import { freePorts } from '../../../src/system/free-ports.ts'
import { documentedCode } from '../../conformance/documented-example.ts'
import { startReplica } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'
import { FaultProxy } from '../proxy.ts'

const root = resolve(import.meta.dirname, '../../..')
/** Shorter than the 72 s for which Fastify keeps an idle connection. */
const PATIENTLY = { timeout: 60_000, interval: 200 }
/** For so long, `shutdownSignal()` itself ignores a second SIGTERM while a request waits for a lock. */
const COPY_IGNORED_MS = 2000
const SUMMARY = `shop.lock('summary', () => 'sent')`
const PRINTS_REQUESTS = `import { subscribe } from 'node:diagnostics_channel'
  subscribe('http.server.request.start', ({ request }) => console.log('request', request.url))`

interface Recipe {
  readonly title: string
  /** The name of its application. */
  readonly name: string
  /** Prepares the program in the copy of the repository's examples, and returns its path. */
  readonly prepare: () => string
  readonly path?: string
  readonly lock?: string
  readonly hasOutbox?: boolean
  /** Nest ends the process with the signal again. */
  readonly end?: 'SIGTERM'
}

let server: PostgresServer
/** It lies inside the package, so that the programs find Mandate and their frameworks. */
let copy: string

/** Adds a loop before the program's first work, and `route` before the line that listens. */
function write(file: string, { code = readFileSync(join(copy, file), 'utf8'), route = '' } = {}): string {
  const program = code
    .replace(/^.*?((?:this\.)?shop)\.(?:cron|every|loop)\(/m, `$1.loop('probe', ({ lost }) => lost)\n$&`)
    .replace(/^.*\.listen\(/m, `${route}\n$&`)
  writeFileSync(join(copy, file), program)
  return join(copy, file)
}

const recipes: Recipe[] = [
  {
    title: 'the complete service (Fastify)',
    name: 'shop',
    path: '/checkout',
    lock: 'cart:ada',
    hasOutbox: true,
    prepare: () =>
      write('service.ts', {
        code: `${documentedCode('start/service', '# A complete service')}
          async function publish(id) { console.log('published', id) }
          async function checkOut(id, signal) { return sleep(100, {}, { signal }) }
          function userOf() { return { id: 'ada' } }`,
      }),
  },
  {
    title: 'the guide to loops (node:http)',
    name: 'shop',
    prepare: () =>
      write('guide.ts', {
        code: `import { once } from 'node:events'
          import { createServer } from 'node:http'
          import { createMandate, shutdownSignal } from 'mandate/app'
          import { backend } from './examples/backend.js'
          const server = createServer(async (_request, response) => response.end(await ${SUMMARY}))
          server.listen(process.env.PORT, '127.0.0.1')
          const consume = ({ lost }) => lost
          const pool = { end() {} }
          ${documentedCode('guides/leader-work', '## Shutting down')}`,
      }),
  },
  {
    title: 'the consumer (Fastify)',
    name: 'prices',
    prepare: () => write('examples/consumer/main.js', { route: `app.post('/summary', () => ${SUMMARY})` }),
  },
  {
    title: 'the dashboard (Express)',
    name: 'shop',
    prepare: () =>
      write('examples/dashboard/main.js', {
        route: `app.post('/summary', async (_request, response) => response.send(await ${SUMMARY}))`,
      }),
  },
  {
    title: 'NestJS',
    name: 'nestjs',
    end: 'SIGTERM',
    prepare() {
      write('examples/nestjs/main.ts')
      const tsc = join(root, 'node_modules/typescript/bin/tsc')
      execFileSync(process.execPath, [tsc, '-p', 'examples/nestjs'], { cwd: copy, stdio: 'inherit' })
      return join(copy, '.cache/nestjs/nestjs/main.js')
    },
  },
  {
    title: 'Next.js',
    name: 'nextjs',
    prepare() {
      write('examples/nextjs/jobs.js')
      return join(copy, 'test/examples/fixtures/next-server.mjs')
    },
  },
]
const programs = new Map<Recipe, string>()

beforeAll(async () => {
  server = await PostgresServer.start()
  mkdirSync(join(root, '.cache'), { recursive: true })
  copy = mkdtempSync(join(root, '.cache/deploys-'))
  for (const folder of ['examples', 'test/examples/fixtures'])
    cpSync(join(root, folder), join(copy, folder), { recursive: true })
  writeFileSync(join(copy, 'prints-requests.mjs'), PRINTS_REQUESTS)
  for (const recipe of recipes) programs.set(recipe, recipe.prepare())
})
afterAll(async () => {
  rmSync(copy, { recursive: true, force: true })
  await server.close()
})

/**
 * Sends a request as a load balancer does, which never hangs up by itself. A busy one sends the next request after each
 * answer, unless that answer closes the connection. Resolves with all status codes once the server has hung up.
 */
function keptConnection(port: number, path: string, { isBusy }: { isBusy: boolean }): Promise<string[]> {
  const socket = connect(port, '127.0.0.1').setEncoding('utf8')
  const send = () => socket.write(`POST ${path}?kept HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n`)
  const statuses: string[] = []
  socket.on('data', (text: string) => {
    const status = /^HTTP\/1.1 (\d+)/.exec(text)?.[1]
    if (status === undefined) return
    statuses.push(status)
    if (isBusy && !/^connection: close/im.test(text)) send()
  })
  send()
  return new Promise((done) => socket.on('error', () => undefined).on('close', () => done(statuses)))
}

it.concurrent.for(recipes)(
  '$title outlives silent connections, and answers its open requests in a deploy',
  { timeout: 240_000 },
  async (recipe, { expect, onTestFinished }) => {
    const { name, path = '/summary', lock = 'summary', hasOutbox = false, end = 0 } = recipe
    const database = `recipe_${recipes.indexOf(recipe)}`
    await server.run(`CREATE DATABASE ${database}`)
    const url = Object.assign(new URL(server.url), { pathname: database })
    const pool = new Pool({ connectionString: url.href })
    await pool.query('CREATE TABLE outbox (id serial, body text)')
    const backend = postgres({ database: pool, prefix: 'ops.mandate' })
    const other = createMandate({ name, backend, logger: false })
    const probe = createElection({ name: `${name}.loop.probe`, backend, logger: false })
    const proxy = await FaultProxy.to(server.address)
    const [port = 0, unusedPort] = await freePorts(2)
    const replica = startReplica(programs.get(recipe)!, {
      DATABASE_URL: Object.assign(new URL(url), { host: proxy.address }).href,
      PORT: `${port}`,
      FEED_URL: `ws://127.0.0.1:${unusedPort}`,
      NEXT_MANUAL_SIG_HANDLE: 'true',
      NODE_OPTIONS: `--import ${JSON.stringify(join(copy, 'prints-requests.mjs'))}`,
    })
    onTestFinished(async () => {
      replica.process.kill('SIGKILL')
      await Promise.all([replica.ended, proxy.close(), backend.close()])
      await pool.end()
    })
    const until = (what: string, holds: () => Promise<boolean> | boolean) =>
      vi.waitFor(async () => expect(await holds(), `${what}\n${replica.output}`).toBe(true), PATIENTLY)
    const loopIs = (type: string) =>
      until(`the loop is ${type}`, async () => (await probe.current()).type === type)
    async function works(): Promise<void> {
      const post = () => fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST' })
      await until('a request gets its lock', async () => (await post()).ok)
      await loopIs('led')
      if (!hasOutbox) return
      const { rows } = await pool.query<{ id: number }>('INSERT INTO outbox DEFAULT VALUES RETURNING id')
      await until('the relay publishes', () => replica.lines().includes(`published ${rows[0]?.id}`))
    }

    await works()
    proxy.silenceOpen()
    await works()

    // Another replica holds the lock, so that both requests stay open for as long as the test likes.
    await using held = await other.acquireLock(lock, { waitMs: PATIENTLY.timeout })
    const connections = [false, true].map((isBusy) => keptConnection(port, path, { isBusy }))
    await until(
      'both have arrived',
      () => replica.lines().filter((line) => line.endsWith('?kept')).length === 2,
    )
    replica.process.kill('SIGTERM')
    await loopIs('vacant')
    // A manager has signalled every process, and npm forwards its own signal.
    replica.process.kill('SIGTERM')
    await sleep(COPY_IGNORED_MS)
    replica.process.kill('SIGTERM')
    await held.release()

    await until('it has exited', () => (replica.process.exitCode ?? replica.process.signalCode) !== null)
    const [idle, busy] = await Promise.all(connections)
    const succeeded = expect.stringMatching(/^20[01]$/)
    expect({ idle, busy: [...new Set(busy)], end: await replica.ended }, replica.output).toEqual({
      idle: [succeeded],
      busy: [succeeded],
      end,
    })
  },
)
