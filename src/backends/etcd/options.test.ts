import { expect, it } from 'vitest'
import { authoritiesOf } from './options.ts'

it.each([
  ['Etcd-1', 'http://etcd-1:2379'],
  ['etcd:80', 'http://etcd'],
  ['https://etcd:443', 'https://etcd'],
  ['[0:0:0:0:0:0:0:1]:2379', 'http://[::1]:2379'],
])('the endpoint %s has the origin %s', (endpoint, origin) => {
  expect(authoritiesOf({ endpoints: [endpoint] })).toEqual([origin])
})
