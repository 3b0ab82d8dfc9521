import { writeFileSync } from 'node:fs'
import { expect, onTestFinished, vi } from 'vitest'
import { PostgresServer } from '../postgres.ts'
import { testDemandedTls, testUrlTls, type Start } from '../url-tls.ts'

const start: Start = async (files) => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  if (files === undefined) return server.url
  for (const setting of [
    `ssl_cert_file = '${files.certFile}'`,
    `ssl_key_file = '${files.keyFile}'`,
    'ssl = on',
  ])
    await server.run(`ALTER SYSTEM SET ${setting}`)
  writeFileSync(`${server.folder}/data/pg_hba.conf`, 'hostssl all all all trust\n')
  await server.run('SELECT pg_reload_conf()')
  await vi.waitFor(() => expect(server.run('SELECT 1')).rejects.toMatchObject({ code: '28000' }), 30_000)
  return server.url
}

testUrlTls(start)
testDemandedTls(start)
