import { expect, it } from 'vitest'
import { zookeeperGuard } from './zookeeper-guard.ts'
import { refusalOf } from '../../test/support/refusal.ts'

it.each([[[{ set: '/a', data: ['a', 'b'] }]], [[{ create: '/a', data: 17 }]], [[null]], [{ delete: '/a' }]])(
  'refuses the writes %j before it connects',
  async (writes) => {
    const guard = zookeeperGuard({ servers: ['127.0.0.1:1'] })
    const fence = { token: 1n, scope: 'zookeeper', election: 'billing' }
    await expect(guard.write(fence, writes as never)).rejects.toThrow(refusalOf('writes'))
    await guard.close()
  },
)

it('refuses to create a znode among the candidates', async () => {
  const guard = zookeeperGuard({ servers: ['127.0.0.1:1'] })
  const fence = { token: 1n, scope: 'zookeeper', election: 'billing' }
  await expect(guard.write(fence, [{ create: '/billing/last', data: '17' }])).rejects.toThrow(
    "'/billing/last' would count as a candidate",
  )
  await guard.close()
})

it.each([Number.NaN, Infinity])('refuses a session timeout of %d', (sessionMs) => {
  expect(() => zookeeperGuard({ servers: ['127.0.0.1:1'], sessionMs })).toThrow('sessionMs')
})

it('names the servers that it could not reach', async () => {
  const guard = zookeeperGuard({ servers: ['127.0.0.1:1'], sessionMs: 50 })
  const fence = { token: 1n, scope: 'zookeeper', election: 'billing' }
  await expect(guard.write(fence, [])).rejects.toThrow(
    'no ZooKeeper server accepts a session: tried 127.0.0.1:1',
  )
  await guard.close()
})

it.each([{ cert: 'cert.pem' }, { ca: ['ca.pem'] }])('refuses a file path in tls: %j', (tls) => {
  expect(() => zookeeperGuard({ servers: ['127.0.0.1:1'], tls })).toThrow('PEM strings, not paths')
})

it.each([1n, 2 ** 31, Number.NaN])('refuses the version %s', async (version) => {
  const guard = zookeeperGuard({ servers: ['127.0.0.1:1'] })
  const fence = { token: 1n, scope: 'zookeeper', election: 'billing' }
  await expect(guard.write(fence, [{ delete: '/a', version } as never])).rejects.toThrow(refusalOf('version'))
  await guard.close()
})
