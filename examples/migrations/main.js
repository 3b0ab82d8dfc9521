import { createMandate } from 'mandate'
import { postgres } from 'mandate/postgres'
import pg from 'pg'

const migrations = [
  'CREATE TABLE customers (id serial PRIMARY KEY, name text NOT NULL)',
  "INSERT INTO customers (name) VALUES ('first')",
]

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const backend = postgres({ database: pool, prefix: 'ops.mandate' })
const shop = createMandate({ name: 'shop', backend })

// The token is checked before the read, so that no other replica can migrate between the read and the commit.
const migrate = (lock) =>
  shop.guard.transaction(lock, async (client) => {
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

// The replicas hold the lock one after the other. The first one migrates, and the others find nothing to do.
await shop.lock('migrations', migrate, { waitMs: Infinity })

// Your loops, jobs and server would start here.
console.log(`${process.pid} starts`)
await shop.close()
await pool.end()
