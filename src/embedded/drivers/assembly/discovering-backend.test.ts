import { hostname } from 'node:os'
import { expect, it } from 'vitest'
import { bully } from '../../../backends/bully.ts'
import { paxos } from '../../../backends/paxos.ts'
import { raft } from '../../../backends/raft.ts'

const base = { discover: 'dns:billing-peers:7401', expect: 3, bootstrap: 'auto' } as const

it.each<[Readonly<Record<string, unknown>>, string]>([
  [{ expect: 0 }, 'expect is 0: expected a whole number from 1 to 15'],
  [{ bootstrap: undefined }, "bootstrap is absent: expected 'auto' or 'manual'"],
  [{ self: 'a b' }, "self is 'a b': expected an id"],
  [{ discover: () => [] }, 'cluster is absent: expected a name for the cluster'],
  [{ discover: 'a:1,b:2,c:3' }, 'listen is absent: expected host:port of this replica'],
  [{ discover: 'a:1,b:1' }, 'expect is 3: expected at most 2, because `discover` names no more replicas'],
  [
    { discover: 'localhost:1,localhost:2,localhost:3', listen: '127.0.0.1:4' },
    "listen is '127.0.0.1:4': expected one of the ports in `discover`, which are 1, 2, 3",
  ],
  [{ expect: undefined, dataDir: './data' }, 'expect is absent: expected the number of voters'],
  [{ discover: 'billing-peers' }, "address is 'billing-peers'"],
  [{ peers: {} }, 'use raft({ discover, expect }) without `peers`'],
  [{ pers: {} }, "unknown option 'pers'"],
])('refuses %j', (options, message) => {
  expect(() => raft({ ...base, ...options })).toThrow(message)
})

it('derives the same cluster name from the same options, unless a name is given', () => {
  expect(raft(base).cluster).toBe(raft({ ...base, self: 'b' }).cluster)
  expect(raft({ ...base, cluster: 'billing' }).cluster).toBe('billing')
})

it('does not ask a client how to bootstrap, because it never does', () => {
  expect(raft({ discover: base.discover }).cluster).toBe(raft(base).cluster)
})

it('gives replicas on one machine different ids', () => {
  const discover = '127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403'
  const idAt = (listen: string): string | undefined => raft({ ...base, discover, listen }).defaultCandidateId
  expect([idAt('127.0.0.1:7401'), idAt('127.0.0.1:7402')]).toEqual([
    `${hostname()}-7401`,
    `${hostname()}-7402`,
  ])
  expect(raft(base).defaultCandidateId).toBe(hostname())
})

it('supports discovery only with Raft', () => {
  for (const engine of [paxos, bully])
    expect(() => engine(base as never)).toThrow(expect.objectContaining({ code: 'UNSUPPORTED' }))
})

it.each<Readonly<Record<string, unknown>>>([
  { peers: undefined },
  { peers: { a: '127.0.0.1:7401' }, discover: undefined, expect: undefined, bootstrap: undefined },
])('treats an undefined option as absent: %o', (options) => {
  expect(raft({ ...base, ...options }).engine).toBe('raft')
})
