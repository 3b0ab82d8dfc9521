import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { startReplicas } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'

it('migrations: each one is made once, and all replicas start after it', async () => {
  const server = await PostgresServer.start()
  try {
    const replicas = startReplicas('migrations/main.js', 3, { DATABASE_URL: server.url })
    expect(await Promise.all(replicas.all.map(({ ended }) => ended))).toEqual([0, 0, 0])
    expect(replicas.lines().filter((line) => line !== 'starts')).toEqual([
      'made migration 0',
      'made migration 1',
    ])
    expect((await server.run('SELECT FROM customers')).rowCount).toBe(1)
  } finally {
    await server.close()
  }
})

it('pg-boss: each report is put into the queue once', async () => {
  const server = await PostgresServer.start()
  try {
    const start = () => startReplicas('pg-boss/main.js', 1, { DATABASE_URL: server.url })
    const first = start()
    // It makes the tables of pg-boss.
    await first.printed(/sends the report/)
    const second = start()
    await second.printed(/sends the report/)
    await Promise.all([first.stop(), second.stop()])
    const reports = [...first.lines(), ...second.lines()]
    expect(reports).toEqual([...new Set(reports)])
  } finally {
    await server.close()
  }
})

it('backend.js: no table is created in the schema public', async () => {
  const server = await PostgresServer.start()
  try {
    const replicas = startReplicas('start-stop/main.js', 1, { DATABASE_URL: server.url })
    expect((await replicas.printed(/starts to poll/)).output).not.toContain('DATABASE_URL is not set')
    await replicas.stop()
    const { rows } = await server.run(
      `SELECT DISTINCT schemaname FROM pg_tables WHERE tablename LIKE 'mandate%'`,
    )
    expect(rows).toEqual([{ schemaname: 'ops' }])
  } finally {
    await server.close()
  }
})

it('cluster: workers whose login is refused are replaced only after a pause', async () => {
  const server = await PostgresServer.start()
  try {
    const url = Object.assign(new URL(server.url), { username: 'unknown' })
    const primary = fileURLToPath(new URL('../../examples/fixtures/cluster-primary.mjs', import.meta.url))
    const replicas = startReplicas(primary, 1, { DATABASE_URL: url.href })
    const timesOf = (event: string): number[] =>
      replicas.lines().flatMap((line) => (line.startsWith(event) ? [Number(line.split(' ')[1])] : []))
    await expect.poll(() => timesOf('exit').length, { timeout: 60_000 }).toBeGreaterThanOrEqual(6)
    // The primary ends only if it forks no replacement for these.
    await replicas.stop()
    // A busy machine can only lengthen the pause.
    expect(timesOf('fork')[3]).toBeGreaterThan(timesOf('exit')[0]! + 1000)
  } finally {
    await server.close()
  }
})

it('docker-compose: the replicas of its service elect in its database', async () => {
  const file = new URL('../../../examples/docker-compose/compose.yaml', import.meta.url)
  const { app } = (parse(readFileSync(file, 'utf8')) as Compose).services
  const server = await PostgresServer.start()
  try {
    const program = app.command.replace('node examples/', '')
    const { DATABASE_URL, ...others } = app.environment
    expect(DATABASE_URL).toMatch(/^postgres:/)
    const replicas = startReplicas(program, app.deploy.replicas, { ...others, DATABASE_URL: server.url })
    const first = await replicas.printed(/polls/)
    first.process.kill('SIGTERM')
    await replicas.printed(/polls/, first)
    await replicas.stop()
  } finally {
    await server.close()
  }
})

interface Compose {
  readonly services: {
    readonly app: {
      readonly command: string
      readonly environment: Readonly<Record<string, string>>
      readonly deploy: { readonly replicas: number }
    }
  }
}
