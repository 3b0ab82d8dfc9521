/** A secret in the wrong option appears neither in the message of the error nor in its details. */
import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { createElection } from '../election/election.ts'
import { consul } from './consul.ts'
import { etcd } from './etcd.ts'
import { kubernetes } from './kubernetes.ts'
import { raft } from './raft.ts'
import { zookeeper } from './zookeeper.ts'

const SECRET = 'c2VjcmV0c2VjcmV0/2VjcmV0c2VjcmV0c2VjcmV0c2U='
const key = `-----BEGIN PRIVATE KEY-----\n${SECRET}\n-----END PRIVATE KEY-----\n`
const peers = { a: '127.0.0.1:1' }

it.each<[string, () => unknown]>([
  ['the options of node:tls', () => raft({ peers, tls: { key } as never })],
  ['a key as its file', () => raft({ peers, tls: { certFile: 'a', keyFile: key, caFile: 'a' } }).start()],
  ['a secret as its file', () => raft({ peers, secretFile: SECRET }).start()],
  ['a secret that begins like a path', () => raft({ peers, secretFile: `/${SECRET}` }).start()],
  ['a key as tls of etcd', () => etcd({ endpoints: ['127.0.0.1:1'], tls: key as never })],
  ['a key as tls of Consul', () => consul({ tls: key as never })],
  ['a key as tls of ZooKeeper', () => zookeeper({ tls: key } as never)],
  ['a URL as the backend', () => createElection({ name: 'x', backend: `redis://:${SECRET}@h` as never })],
])('%s', async (_, call) => {
  const error: unknown = await (async () => call())().catch((thrown: unknown) => thrown)
  expect(error).toMatchObject({ code: 'INVALID_OPTIONS' })
  expect(inspect(error, { depth: 5 })).not.toContain(SECRET.slice(0, 12))
})

it.each([
  () => etcd({ endpoints: ['127.0.0.1:2379'], tls: { ca: '/etc/ca.pem' } }),
  () => consul({ tls: { cert: 'a.pem', key: 'a.key' } }),
  () => consul({ tls: { caFile: 'ca.pem' } as never }),
  () => consul({ tls: { ca: Promise.resolve('-----BEGIN') as never } }),
  () => consul({ tls: { cert: '-----BEGIN CERTIFICATE-----', key: '-----BEGIN PRIVATE KEY-----\\n' } }),
  () => zookeeper({ servers: ['127.0.0.1:2181'], tls: { ca: 'ca.pem' } }),
])('refuses a path, or another value that is no usable PEM text (%#)', (create) => {
  expect(create).toThrow('PEM strings, not paths')
})

it.each([
  () => etcd({ endpoints: ['127.0.0.1:2379'], prefix: '/shop\r' }),
  () => kubernetes({ namespace: 'shop\r' }),
  () => consul({ prefix: 'shop\r' }),
  () => raft({ self: 'a', peers: { a: '127.0.0.1:1' }, dataDir: 'data\r' }),
])('refuses a prefix from a variable with a carriage return (%#)', (create) => {
  expect(create).toThrow('line break')
})

it.each([
  () => consul({ address: 'http://host:8500/?token=hunter2' }),
  () => raft({ peers: 'raft://h:7401?secret=hunter2' as never }),
  () => createElection('postgres://app:hunter2@db/shop' as never),
  () => consul('host=db password=hunter2' as never),
  () => etcd({ endpoints: { hosts: 'h', auth: { password: 'hunter2' } } as never }),
])('hides a secret in a URL that stands in a wrong place (%#)', (create) => {
  expect(create).toThrow(expect.toSatisfy((error) => !inspect(error, { depth: 5 }).includes('hunter2')))
})
