/** A server with logins and TLS. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { MongoClient } from 'mongodb'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Authority } from '../../integration/authority.ts'
import { newFolder } from '../lone-server.ts'
import { MongoServers } from '../mongodb.ts'
import { candidate } from './candidate.ts'

const folder = newFolder('mongodb-tls')
const { caFile, certFile, keyFile } = new Authority(join(folder, 'ca')).issue('db', { host: 'IP:127.0.0.1' })
let server: MongoServers

beforeAll(async () => {
  const pair = join(folder, 'pair.pem')
  writeFileSync(pair, readFileSync(certFile, 'utf8') + readFileSync(keyFile, 'utf8'))
  server = await MongoServers.standalone(
    '--auth',
    '--tlsMode=allowTLS',
    `--tlsCertificateKeyFile=${pair}`,
    `--tlsCAFile=${caFile}`,
    '--tlsAllowConnectionsWithoutCertificates',
  )
  await server.first.run({ createUser: 'root', pwd: 'hunter2', roles: ['root'] })
  const admin = new MongoClient(`mongodb://root:hunter2@${server.address}`)
  for (const role of ['read', 'readWrite'])
    await admin.db('shop').command({ createUser: role, pwd: 'hunter2', roles: [role] })
  await admin.close()
})
afterAll(async () => {
  await server.close()
  rmSync(folder, { recursive: true })
})

const as = (login: string, query = '') =>
  candidate('a', { database: `mongodb://${login}${server.address}/shop${query}` })

it.each(['tlsCAFile', 'sslrootcert'])(
  'trusts the CA in %s, leads with readWrite and observes with read',
  async (key) => {
    const { token } = await as('readWrite:hunter2@', `?tls=true&${key}=${caFile}`).campaign()
    expect(await as('read:hunter2@').current()).toMatchObject({ leader: { token } })
  },
)

it.each([
  ['no login', '', '', { code: 'UNAUTHORIZED' }],
  ['a wrong password', 'readWrite:hunter22@', '', { code: 'UNAUTHORIZED' }],
  ['a user who may only read', 'read:hunter2@', '', { code: 'FORBIDDEN' }],
  ['an unknown CA', 'readWrite:hunter2@', '?ssl-mode=REQUIRED', { kind: 'untrusted-certificate' }],
  ['an unknown parameter', 'readWrite:hunter2@', '?colour=red', { code: 'INVALID_OPTIONS' }],
])('reports %s without the password', async (_name, login, query, expected) => {
  const error = await as(login, query)
    .tryLead(() => undefined)
    .catch((thrown: unknown) => thrown)
  expect(error).toMatchObject(expected)
  expect(inspect(error, { depth: 8 })).not.toContain('hunter2')
})
