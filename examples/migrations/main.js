import { createElection } from 'mandate'
import { postgresGuard } from 'mandate/fencing'
import { postgres } from 'mandate/postgres'
import pg from 'pg'

const migrations = [
  'CREATE TABLE customers (id serial PRIMARY KEY, name text NOT NULL)',
  "INSERT INTO customers (name) VALUES ('first')",
]

const prefix = 'ops.mandate'
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const guard = postgresGuard({ elections: prefix, pool })
const election = createElection({ name: 'migrations', backend: postgres({ database: pool, prefix }) })

// The token is checked before the read, so that no other replica can migrate between the read and the commit.
const migrate = (leadership) =>
  guard.transaction(leadership, async (client) => {
    await client.query('CREATE TABLE IF NOT EXISTS migrations (number int PRIMARY KEY)')
    const { rows } = await client.query('SELECT number FROM migrations')
    const isDone = new Set(rows.map(({ number }) => number))
    for (const [number, statement] of migrations.entries()) {
      if (isDone.has(number)) continue
      await client.query(statement)
      await client.query('INSERT INTO migrations VALUES ($1)', [number])
      console.log(`${process.pid} made migration ${number}`)
    }
  })

// Each replica leads once, one after the other. The first one migrates, and the others find nothing to do.
// A migration cannot be aborted. So a replica that loses its leadership waits for it, for an hour at most.
const work = (leadership) => migrate(leadership).then(() => true)
const hasMigrated = await election.lead(work, { onError: () => 'stop', drainMs: 3_600_000 })
await election.close()
// If you close the election or its backend at shutdown, `lead()` resolves with undefined.
if (!hasMigrated) throw new Error('closed before the migrations were done')

console.log(`${process.pid} starts`)
await pool.end()
