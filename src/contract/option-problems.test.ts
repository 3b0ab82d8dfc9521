import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { consul } from '../backends/consul.ts'
import { etcd } from '../backends/etcd.ts'
import { raft } from '../backends/raft.ts'
import { zookeeper } from '../backends/zookeeper.ts'

const misspelt = { passwrd: 'hunter2' }

test.each([
  ['a login in an address of etcd', () => etcd({ endpoints: ['a:1', 'http://root:hunter2@b:2379'] })],
  ['a login in a text of addresses', () => etcd({ endpoints: 'root:hunt/er2:hunter2@b:2379' as never })],
  ['a login in the address of Consul', () => consul({ address: 'http://root:hunter2@b:8500' })],
  ['a login in the address of a peer', () => raft({ peers: { a: 'http://root:hunter2@a:1' } })],
  ['a login in a list of peers', () => raft({ peers: ['root:hunter2@a:1'] as never })],
  ['a login in a server of ZooKeeper', () => zookeeper({ servers: ['root:hunter2@a:1'] })],
  ['a misspelt option of etcd', () => etcd({ endpoints: ['a:1'], ...misspelt })],
  ['a misspelt option of Consul', () => consul(misspelt as never)],
  ['a misspelt option of ZooKeeper', () => zookeeper({ servers: ['a:1'], ...misspelt })],
  ['a misspelt option of Raft', () => raft({ peers: { a: 'a:1' }, ...misspelt })],
])('the error for %s does not reveal the secret', (_, make) => {
  let refusal: unknown
  try {
    make()
  } catch (error) {
    refusal = error
  }
  expect(refusal).toMatchObject({ code: 'INVALID_OPTIONS' })
  expect(inspect(refusal)).not.toMatch(/hunter2|hunt\/er2/)
})

test.each(['secretFile', 'dataDir'])("does not reveal a file's content that was given as %s", (option) => {
  const create = () =>
    raft({ self: 'a', peers: { a: 'a:1' }, dataDir: 'd', [option]: Buffer.from('hunter2') })
  expect(create).toThrow(
    expect.objectContaining({ details: expect.objectContaining({ option, value: '…' }) }),
  )
})
