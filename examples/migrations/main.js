import { createElection } from 'mandate'
import { postgres } from 'mandate/postgres'
import pg from 'pg'

const migrations = [
  'CREATE TABLE customers (id serial PRIMARY KEY, name text NOT NULL)',
  "INSERT INTO customers (name) VALUES ('first')",
]

async function migrate(pool) {
  await pool.query('CREATE TABLE IF NOT EXISTS migrations (number int PRIMARY KEY)')
  const { rows } = await pool.query('SELECT number FROM migrations')
  const isDone = new Set(rows.map(({ number }) => number))
  for (const [number, statement] of migrations.entries()) {
    if (isDone.has(number)) continue
    // PostgreSQL makes one transaction of statements that are sent together.
    await pool.query(`${statement}; INSERT INTO migrations VALUES (${number})`)
    console.log(`${process.pid} made migration ${number}`)
  }
  return 'done'
}

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const election = createElection({ name: 'migrations', backend: postgres({ database: pool }) })

// Each replica leads once, one after the other. The first one migrates, and the others find nothing to do.
// A migration cannot be aborted. So a replica that loses its leadership waits for it, for an hour at most.
await election.lead(() => migrate(pool), { onError: () => 'stop', drainMs: 3_600_000 })
await election.close()

console.log(`${process.pid} starts`)
await pool.end()
