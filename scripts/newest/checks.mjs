// The checks of newest.mjs. Each installs its packages beside the tarball, and runs one of programs/ there.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { KubernetesServer } from '../../test/servers/kubernetes.ts'
import { MongoServers, urlOf as mongoUrl } from '../../test/servers/mongodb.ts'
import { MysqlServer, urlOf as mysqlUrl } from '../../test/servers/mysql.ts'
import { PgBouncer } from '../../test/servers/pgbouncer.ts'
import { PostgresServer } from '../../test/servers/postgres.ts'
import { RedisServer } from '../../test/servers/redis.ts'
import { checkInOrder, finish, npmInstall, pack, project, root, run } from '../matrix/runner.mjs'
import { snippetsOf } from '../snippets.mjs'

const LIMIT_MS = 120_000
const read = (...path) => readFileSync(join(...path), 'utf8')
const tarball = await pack()
const projects = new Map()

/** A project with the tarball and these packages, which checks share. A package without a version is the `latest`. */
async function projectWith(...packages) {
  const name = packages.join(' ').replaceAll('/', '-')
  if (projects.has(name)) return projects.get(name)
  const path = project(name)
  // Without the tag, npm prefers an older version whose `engines` fit.
  const wanted = packages.map((each) => (each.includes('@', 1) ? each : `${each}@latest`))
  await npmInstall(path, '--ignore-scripts', tarball, ...wanted)
  cpSync(join(import.meta.dirname, 'programs'), path, { recursive: true })
  const versions = Object.keys(JSON.parse(read(path, 'package.json')).dependencies)
    .filter((each) => each !== 'mandate')
    .map((each) => `${each} ${JSON.parse(read(path, 'node_modules', each, 'package.json')).version}`)
  console.log(`              installed ${versions.join(', ')}`)
  return projects.set(name, path).get(name)
}

const play = (path, args, env) => run(path, process.execPath, args, env, LIMIT_MS)

async function using(starting, use) {
  const server = await starting
  try {
    return await use(server)
  } finally {
    await server.close()
  }
}

/** Each calls `use` with the address of a new server. */
const stores = {
  postgres: (use) => using(PostgresServer.start(), ({ url }) => use(url)),
  mysql: (use) => using(MysqlServer.start(), ({ address }) => use(mysqlUrl(address))),
  mongodb: (use) => using(MongoServers.replicaSet(1), ({ address }) => use(mongoUrl(address))),
  redis: (use) => using(RedisServer.start(), (server) => server.age('mandate').then(() => use(server.url))),
  kubernetes: (use) => using(KubernetesServer.start(), (server) => use(server.kubeconfig('admin'))),
}

const CLIENTS = {
  pg: 'postgres',
  postgres: 'postgres',
  mysql2: 'mysql',
  mongodb: 'mongodb',
  mongoose: 'mongodb',
  ioredis: 'redis',
  redis: 'redis',
  '@kubernetes/client-node': 'kubernetes',
}

async function handover(client, store) {
  const path = await projectWith(client)
  await stores[store]((address) => play(path, ['handover.mjs', store, client, address]))
}

async function drizzleCandidate() {
  const versions = JSON.parse(await run(root, 'npm', ['view', 'drizzle-orm', 'versions', '--json']))
  return `drizzle-orm@${versions.findLast((version) => /-rc\.\d+$/.test(version))}`
}
const candidate = await drizzleCandidate()

async function tutorial() {
  const path = await projectWith('pg')
  const blocks = snippetsOf(read(root, 'docs/start/getting-started.md')).map(({ lines }) => lines.join('\n'))
  // The second and the third block are one program.
  writeFileSync(join(path, 'fenced-job.mjs'), `${blocks[1]}\n${blocks[2]}\nexport { shop }`)
  await stores.postgres((url) => {
    // A client that ignores the tutorial's pool reaches the same server, but another database.
    const { hostname, port, username } = new URL(url)
    const defaults = { PGHOST: hostname, PGPORT: port, PGUSER: username, PGDATABASE: 'template1' }
    return play(path, ['tutorial.mjs', url], defaults)
  })
}

/** For each row of the fencing guide's table, the names in programs/transactions.mjs and their packages. */
const ORMS = {
  Drizzle: [
    ['Drizzle', 'drizzle-orm'],
    ['Drizzle', candidate],
    ["Drizzle's own driver", candidate],
  ],
  Kysely: [['Kysely', 'kysely']],
  Knex: [['Knex', 'knex']],
  'Prisma 7': [['Prisma 7', 'prisma@7', '@prisma/client@7', '@prisma/adapter-pg@7']],
  'Prisma 8': [['Prisma 8', '@prisma/orm-postgres']],
  TypeORM: [['TypeORM', 'typeorm']],
  Sequelize: [['Sequelize', 'sequelize']],
}

function fencingSteps() {
  const rows = [...read(root, 'docs/reference/guards.md').matchAll(/^\| (.+) \| `(await .+)` \|$/gm)]
  const libraries = rows.map(([, library]) => library).join(', ')
  if (libraries !== Object.keys(ORMS).join(', ')) throw new Error(`ORMS must match the manual: ${libraries}`)
  return rows.flatMap(([, library, statement]) =>
    ORMS[library].map(([orm, ...packages]) => ({
      name: `the fencing statement on ${orm} (${packages[0]})`,
      check: () => fencing(orm, packages, statement),
    })),
  )
}

async function fencing(orm, packages, statement) {
  const path = await projectWith('pg', ...packages)
  const names = 'guard, fence, tx, sql, manager, sequelize, transaction'
  writeFileSync(join(path, 'statement.mjs'), `export async function send({ ${names} }) { ${statement} }`)
  const playAt = ({ url }) => play(path, ['fencing.mjs', orm, url])
  await using(PostgresServer.start(), async (server) => {
    await playAt(server)
    // The long tests put the other ORMs behind a pooler, but Prisma is too large for them.
    if (orm === 'Prisma 7') await using(PgBouncer.before(server.address, 'transaction'), playAt)
  })
}

/** The program imports the two sales of the page on MongoDB. */
async function mongoose() {
  const path = await projectWith('mongoose')
  const page = read(root, 'docs/backends/mongodb.md')
  const blocks = page.slice(page.indexOf('## Fencing')).matchAll(/^```[jt]s\n([^]*?)^```$/gm)
  const sales = ['withGuard', 'withField'].map(
    (name) =>
      `export async function ${name}({ mongoose, shop, Sale, seats, seat, buyer, priceOf }) {${blocks.next().value[1]}}`,
  )
  writeFileSync(join(path, 'sales.mjs'), sales.join('\n'))
  await stores.mongodb((url) => play(path, ['mongoose.mjs', url]))
}

async function pgBoss() {
  const cwd = await projectWith('pg', 'pg-boss')
  await stores.postgres(async (url) => {
    const example = spawn(process.execPath, ['node_modules/mandate/examples/pg-boss/main.js'], {
      cwd,
      env: { ...process.env, DATABASE_URL: url },
      stdio: ['ignore', 'pipe', 'inherit'],
      timeout: LIMIT_MS,
      killSignal: 'SIGKILL',
    })
    let printed = ''
    example.stdout.on('data', (text) => {
      printed += text
      if (printed.includes('sends the report') && !example.killed) example.kill('SIGTERM')
    })
    const [code, signal] = await once(example, 'close')
    if (code !== 0 || !example.killed) throw new Error(`it ended with ${signal ?? code}\n${printed}`)
  })
}

console.log(`              Node.js ${process.versions.node}`)
await checkInOrder([
  { name: "the tutorial's fenced job", check: tutorial },
  ...fencingSteps(),
  ...Object.entries(CLIENTS).map(([client, store]) => ({
    name: `a handover with ${client}`,
    check: () => handover(client, store),
  })),
  { name: 'the fenced sales with Mongoose', check: mongoose },
  { name: 'the example of pg-boss', check: pgBoss },
])
finish('newest')
