import pg from 'pg'
import postgresJs from 'postgres'
import { beforeAll, describe, expect, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { freePorts } from '../../../src/system/free-ports.ts'
import { asBackend, testConnections, type Store } from '../connections.ts'
import { oldest } from '../oldest-client.ts'
import { PostgresServer } from '../postgres.ts'
import { FaultProxy } from '../proxy.ts'
import { nativeStandIn } from './native-client.ts'

const urlOf = (address: string): string => `postgres://mandate@${address}/postgres`

const byUrl = asBackend(({ address, caFile }) =>
  postgres({ database: `${urlOf(address)}?sslmode=verify-full&sslrootcert=${caFile}` }),
)

function onHosts(create: typeof postgresJs, hosts: readonly string[], ca: string) {
  // Version 3 checks a certificate for an IP address against the name `localhost`, unless it is given the host.
  const ssl = { ca, host: '127.0.0.1' }
  const database = create(urlOf(hosts.join(',')), { ssl, target_session_attrs: 'primary' })
  return postgres({ database, onBackgroundFailure() {} })
}

/** The first attempt waits for the silent host in vain, and all later ones have to avoid it. */
const withSilentFirstHost = (create: typeof postgresJs) =>
  asBackend(async ({ address, tls: { ca }, atEnd }) => {
    const silent = await FaultProxy.to(address)
    atEnd(() => silent.close())
    silent.blackHole()
    const backend = onHosts(create, [silent.address, address], ca)
    await vi.waitFor(() => backend.listElections!(), 30_000)
    return backend
  })

/**
 * A proxy that has lost its server accepts each connection and closes it, which must not cost a failed attempt. With
 * TLS, the oldest Postgres.js cannot pass such a host even for the application's own queries.
 */
const withClosingFirstHost = asBackend(async ({ address, tls: { ca }, atEnd }) => {
  const closing = await FaultProxy.to((await freePorts(1))[0]!)
  atEnd(() => closing.close())
  const backend = onHosts(postgresJs, [closing.address, address], ca)
  await backend.listElections!()
  return backend
})

const start: Store['start'] = async ({ certFile, keyFile }, atEnd) => {
  const server = await PostgresServer.start()
  atEnd(() => server.close())
  for (const setting of [`ssl_cert_file = '${certFile}'`, `ssl_key_file = '${keyFile}'`, 'ssl = on'])
    await server.run(`ALTER SYSTEM SET ${setting}`)
  await server.run('SELECT pg_reload_conf()')
  await vi.waitFor(async () => expect((await server.run('SHOW ssl')).rows).toEqual([{ ssl: 'on' }]), 30_000)
  return server.address
}

describe('under NODE_PG_FORCE_NATIVE', () => {
  beforeAll(() => {
    const { Client } = pg
    Reflect.set(pg, 'Client', nativeStandIn(Client))
    return () => Reflect.set(pg, 'Client', Client)
  })
  testConnections({ start, clients: { 'a URL': byUrl } })
})

testConnections({
  start,
  clients: {
    'a URL': byUrl,
    'Postgres.js with a silent first host': withSilentFirstHost(postgresJs),
    'the oldest Postgres.js with a silent first host': withSilentFirstHost(oldest('postgres')),
    'Postgres.js with a first host that closes': withClosingFirstHost,
    'the oldest pg': asBackend(({ address, tls: { ca } }) => {
      const database = new (oldest<typeof pg>('pg').Pool)({ connectionString: urlOf(address), ssl: { ca } })
      return postgres({ database: database.on('error', () => undefined) })
    }),
  },
})
