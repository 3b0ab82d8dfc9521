import { postgres } from '../../../src/backends/postgres.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { PostgresServer } from '../postgres.ts'

playOnDatabase({
  name: 'postgres',
  // A backend connects only when it is used.
  capabilities: postgres({ database: 'postgres://127.0.0.1/unused' }).capabilities,
  start: () => PostgresServer.start(),
  backend: (address, options) => postgres({ database: `postgres://mandate@${address}/postgres`, ...options }),
  edits: (server, prefix) => ({
    reassign: () =>
      server.run(`UPDATE ${prefix}_election SET (session, holder) =
        (SELECT session, holder FROM ${prefix}_election WHERE name = 'reports')`),
    prolong: () => server.run(`UPDATE ${prefix}_session SET expires_at = expires_at + '1 day'`),
    overwrite: async (name, text) =>
      (await server.client()).query(`UPDATE ${prefix}_election SET metadata = $1 WHERE name = $2`, [
        text,
        name,
      ]),
  }),
  isRequest: (piece) => /(UPDATE|DELETE|INSERT)/.test(piece.toString('latin1')),
  evidence: async (server, prefix, id) => {
    const locks = `FROM pg_locks, ${prefix}_session WHERE candidate = '${id}' AND locktype = 'advisory' AND classid = hashtext(id)::oid`
    // A candidate waits for the lock only a moment after its campaign began.
    await server.process.until('watched', async () => {
      const { rows } = await server.run(`SELECT 1 ${locks} HAVING bool_and(granted)`)
      return rows.length === 0
    })
    await server.run(`SELECT pg_terminate_backend(pid) ${locks} AND objid = pid::oid`)
  },
})
