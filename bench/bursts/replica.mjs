// One replica of the benchmark of bursts. It registers its jobs when told to, and reports how late each run started.
import { Cron } from 'croner'
import { createJobs } from 'mandate/jobs'
import { postgres } from 'mandate/postgres'
import pg from 'pg'

const { contender, url, name } = JSON.parse(process.argv[2])

/** Each gives a function that registers jobs with one expression. */
const contenders = {
  createJobs() {
    const { cron } = createJobs({ name, backend: postgres({ database: url }), logger: false })
    return (jobs, expression) => {
      for (const job of jobs) cron(job, expression, ({ tick }) => started(job, +tick))
    }
  },
  // The floor: one statement claims a tick, with no lease and no outcome.
  'one INSERT'() {
    const pool = new pg.Pool({ connectionString: url, idleTimeoutMillis: 0 })
    const insert = 'INSERT INTO ticks VALUES ($1, $2) ON CONFLICT DO NOTHING'
    return withCroner(async (job, tick) => {
      const { rowCount } = await pool.query(insert, [job, tick])
      if (rowCount === 1) started(job, tick)
    })
  },
}

function withCroner(ask) {
  return (jobs, expression) =>
    new Cron(expression, () => {
      const tick = Math.floor(Date.now() / 1000) * 1000
      for (const job of jobs) void ask(job, tick)
    })
}

function started(job, tick) {
  process.send({ job, tick, replica: process.pid, lateMs: Date.now() - tick })
}

const register = contenders[contender]()
process.on('message', (message) => {
  if (message !== 'cpu') return register(message.jobs, message.expression)
  const { user, system } = process.cpuUsage()
  return process.send({ cpuMs: (user + system) / 1000 })
})
process.on('disconnect', () => process.exit())
process.send('ready')
