/** Tests requests that reach etcd late or twice. `test/servers/etcd` has tests with a real etcd. */
import { expect, it } from 'vitest'
import type { CallContext } from './cluster.ts'
import type { EtcdApi } from './grpc.ts'
import { queueOf, replaceValue } from './requests.ts'

const key = 'billing/a1'
const lease = 7n
const bytes = (text: string): Uint8Array => Buffer.from(text)

interface Put {
  readonly request: { readonly value: { readonly value: Uint8Array } }
}

interface Compare {
  readonly targetUnion: { readonly case: 'createRevision' | 'modRevision'; readonly value: bigint }
}

/** An etcd with one key. */
function store(value: string) {
  const kv = { value: bytes(value), createRevision: 5n, modRevision: 5n, lease }
  const txn = ({ compare, success }: { compare: readonly Compare[]; success: readonly Put[] }) => {
    const succeeded = compare.every(({ targetUnion: { case: field, value: wanted } }) => kv[field] === wanted)
    if (!succeeded) {
      const response = { case: 'responseRange', value: { kvs: [{ ...kv }] } }
      return Promise.resolve({ succeeded, responses: [{ response: { ...response, case: 'range' } }] })
    }
    kv.modRevision++
    kv.value = success[0]!.request.value.value
    return Promise.resolve({ succeeded, header: { revision: kv.modRevision }, responses: [] })
  }
  const api = { kv: { txn } } as unknown as EtcdApi
  const carryOut = (from: bigint, text: string) =>
    replaceValue(key, { revision: 5n, at: from }, bytes(text), lease)(api, {} as CallContext)
  return { kv, carryOut, text: () => Buffer.from(kv.value).toString() }
}

it('a late attempt does not replace a newer value', async () => {
  const { carryOut, text } = store('0')
  // The first attempt to write '1' hangs. The second one is answered, and then '2' is written.
  expect(await carryOut(5n, '1')).toEqual({ is: 'done', at: 6n })
  expect(await carryOut(6n, '2')).toEqual({ is: 'done', at: 7n })
  expect(await carryOut(5n, '1')).toEqual({ is: 'changed', at: 7n })
  expect(text()).toBe('2')
})

it('an attempt whose answer was lost is recognised as done', async () => {
  const { carryOut } = store('0')
  await carryOut(5n, '1')
  expect(await carryOut(5n, '1')).toEqual({ is: 'done', at: 6n })
})

it('the key of another candidate stays unchanged', async () => {
  const { kv, carryOut, text } = store('0')
  kv.createRevision = 9n
  kv.modRevision = 9n
  expect(await carryOut(9n, '1')).toEqual({ is: 'gone' })
  expect(text()).toBe('0')
})

it('a lagging member does not answer a read with its own old state', async () => {
  // etcd asks a quorum unless the read is `serializable`.
  const range = async ({ serializable = false }) => ({
    header: { revision: serializable ? 5n : 9n },
    kvs: [],
  })
  const api = { kv: { range } } as unknown as EtcdApi
  expect((await queueOf({ key, isPrefix: false })(api, {} as CallContext)).at).toBe(9n)
})
