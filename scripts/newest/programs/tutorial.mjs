// `tutorial.mjs URL`: runs the tutorial's fenced job, and then its work once more with the token of the finished run.
import assert from 'node:assert/strict'
import { createJobs } from 'mandate/jobs'
import { postgres } from 'mandate/postgres'
import pg from 'pg'

const [database] = process.argv.slice(2)
const admin = new pg.Pool({ connectionString: database })
const overdue = async () => (await admin.query('SELECT FROM invoices WHERE overdue')).rowCount
await admin.query("CREATE TABLE invoices AS SELECT false AS overdue, now() - interval '1 day' AS due")

const prefix = 'ops.mandate'
const shop = createJobs({
  name: 'shop',
  timezone: 'UTC',
  backend: postgres({ database, prefix }),
})
const ran = Promise.withResolvers()
function cron(name, expression, work, options) {
  const observed = (run) => work(run).then(() => ran.resolve({ work, run }), ran.reject)
  shop.cron(name, expression, observed, options)
}
// The tutorial's block takes these from the program around it.
Object.assign(globalThis, { database, prefix, shop: { cron } })
await import('./fenced-job.mjs')

await shop.trigger('overdue')
const { work, run } = await ran.promise
await shop.close()
assert.equal(await overdue(), 1)

await admin.query('UPDATE invoices SET overdue = false')
await assert.rejects(work(run), { code: 'LEADERSHIP_LOST' })
assert.equal(await overdue(), 0)
process.exit()
