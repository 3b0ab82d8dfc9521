// A leader that runs transactions with one INSERT on all connections of its pool for PostgreSQL.
import { readFileSync } from 'node:fs'
import { createElection } from 'mandate'
import { postgresGuard } from 'mandate/fencing'
import { postgres } from 'mandate/postgres'
import pg from 'pg'
import { CONNECTIONS, serveContenders } from './contenders.mjs'

const { url, direct } = JSON.parse(process.argv[2])

// Waiting for the disk would hide the differences.
const pool = new pg.Pool({
  connectionString: url,
  max: CONNECTIONS,
  idleTimeoutMillis: 0,
  options: '-c synchronous_commit=off',
})
const serverPids = []
let roundTrips = 0
pool.on('connect', (client) => {
  serverPids.push(client.processID)
  client.connection.on('readyForQuery', () => roundTrips++)
})

const name = `writer-${process.pid}`
const leadership = await createElection({
  name,
  backend: postgres({ database: direct }),
  logger: false,
}).campaign()
const beside = postgresGuard({ elections: 'mandate', pool })
const withTable = postgresGuard({ pool })
await pool.query(`${withTable.schema};
  DROP TABLE IF EXISTS writes, tokens;
  CREATE TABLE writes (id bigserial PRIMARY KEY, value int);
  CREATE TABLE tokens (election text PRIMARY KEY, token bigint);
  INSERT INTO tokens VALUES ('${name}', ${leadership.token})`)

const write = (client) => client.query('INSERT INTO writes (value) VALUES ($1)', [1])

const transactionAfter = (check) => async () => {
  const client = await pool.connect()
  await client.query('BEGIN')
  await check?.(client)
  await write(client)
  await client.query('COMMIT')
  client.release()
}

async function checkByHand(client) {
  const query = 'SELECT 1 FROM tokens WHERE election = $1 AND token = $2 FOR SHARE'
  if ((await client.query(query, [name, leadership.token])).rowCount === 0) throw new Error('stale token')
}

const callsOf = (guard, kind) => ({
  [`\`transaction()\`, ${kind}`]: () => guard.transaction(leadership, write),
  [`\`check()\`, ${kind}`]: transactionAfter((client) => guard.check(client, leadership)),
  [`\`sql()\`, ${kind}`]: transactionAfter((client) => client.query(guard.sql(leadership))),
})

const contenders = {
  'not fenced': transactionAfter(),
  'hand-written `FOR SHARE`': transactionAfter(checkByHand),
  ...callsOf(beside, 'with `elections`'),
  ...callsOf(withTable, 'own table'),
}

/** The CPU time of this process and of the server's processes for its connections. It needs Linux. */
function cpuMs() {
  const { user, system } = process.cpuUsage()
  const nanosecondsOf = (pid) => parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10)
  return serverPids.reduce((sum, pid) => sum + nanosecondsOf(pid) / 1e6, (user + system) / 1000)
}

serveContenders(contenders, () => ({ roundTrips, cpuMs: cpuMs() }))
