// The statements that an idle leader and ten standbys send, at a lease of 10 s.
import { createRequire } from 'node:module'
import { sleep } from '../harness/figures.mjs'
import { startServer } from './servers.mjs'

const STANDBYS = 10
const SETTLE_MS = 15_000
const WATCH_MS = 60_000

/** Counts the statements that a server has executed. */
const counters = {
  /** In this process, because the server's own statistics are up to a minute late. */
  postgres: async () => {
    const { default: pg } = await import('pg')
    const { query } = pg.Client.prototype
    let sent = 0
    pg.Client.prototype.query = function count(...args) {
      sent += 1
      return query.apply(this, args)
    }
    return async () => sent
  },
  redis: async ({ port }) => {
    const { Redis } = createRequire(new URL('peers/package.json', import.meta.url))('ioredis')
    const client = new Redis(port, '127.0.0.1')
    return async () => Number(/cmdstat_eval:calls=(\d+)/.exec(await client.info('commandstats'))?.[1])
  },
}

/** Each candidate stands in so many elections, with connections of its own. */
export async function idleStatements(kind, elections) {
  const { createElection } = await import('mandate')
  const { [kind]: factory } = await import(`mandate/${kind}`)
  const server = await startServer[kind]()
  const count = await counters[kind](server)
  const database = server.url ?? `redis://127.0.0.1:${server.port}`
  const backends = Array.from({ length: STANDBYS + 1 }, () => factory({ database }))
  try {
    for (const [index, backend] of backends.entries()) {
      const campaigns = Array.from({ length: elections }, (_, each) =>
        createElection({ name: `job-${each}`, backend, logger: false }).campaign(),
      )
      if (index === 0) await Promise.all(campaigns)
      else for (const campaign of campaigns) campaign.catch(() => undefined)
    }
    await sleep(SETTLE_MS)
    const before = await count()
    await sleep(WATCH_MS)
    return ((await count()) - before) / (WATCH_MS / 1000)
  } finally {
    await Promise.all(backends.map((backend) => backend.close()))
    server.close()
  }
}
