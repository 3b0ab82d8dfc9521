// `fencing.mjs ORM URL`: sends the guide's statement with a good token, a stale one, and in a transaction that was ended.
import assert from 'node:assert/strict'
import { createElection } from 'mandate'
import { fenceOf, postgresGuard } from 'mandate/fencing'
import { postgres } from 'mandate/postgres'
import pg from 'pg'
import { send } from './statement.mjs'
import { transactionsOf } from './transactions.mjs'

const [orm, url] = process.argv.slice(2)
const pool = new pg.Pool({ connectionString: url })
const guard = postgresGuard({ elections: 'ops.mandate', pool })
const transaction = await transactionsOf[orm]({ url, pool })
const backend = postgres({ database: url, prefix: 'ops.mandate' })
const election = createElection({ name: 'billing', backend })

const fence = await election.lead(async (leadership) => {
  await transaction((names) => send({ ...names, guard, fence: fenceOf(leadership) }))
  return fenceOf(leadership)
})
const stale = transaction((names) => send({ ...names, guard, fence }))
await assert.rejects(stale, (error) => guard.refusalOf(error, fence)?.code === 'LEADERSHIP_LOST')

// A successor closes the connection of a frozen transaction, which each library reports in its own way.
const END =
  "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE state = 'idle in transaction'"
const frozen = await election.campaign()
const ended = transaction(async (names) => {
  await send({ ...names, guard, fence: fenceOf(frozen) })
  await pool.query(END)
  await frozen.resign()
  await send({ ...names, guard, fence: fenceOf(frozen) })
})
// Unlike a refusal by the check itself, this one has the library's error as its cause.
await assert.rejects(ended, (error) => guard.refusalOf(error, fenceOf(frozen))?.cause === error)
process.exit()
