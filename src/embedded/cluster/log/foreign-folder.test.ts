import { expect, test } from 'vitest'
import { foreignFolder } from './foreign-folder.ts'

const message = (found: string, wanted: string, peer = 'a'): string =>
  foreignFolder('/data', { cluster: found, peer: 'a' }, { cluster: wanted, peer }).message

const one = '0123456789abcdef'
const other = 'fedcba9876543210'

test('a cluster without a name whose id differs may have another peer list', () => {
  expect(message(one, other)).toContain('its peer list (an id or an address), token base or engine differs')
})

test('a cluster of the same name whose hash differs may have other peer ids', () => {
  expect(message('billing~01234567', 'billing~76543210')).toContain(
    'its peer ids, token base or engine differs',
  )
})

for (const [what, found, wanted] of [
  ['another name', 'billing~01234567', 'orders~01234567'],
  ['a name instead of none', one, 'billing~01234567'],
] as const)
  test(`the message suggests no changed peer list for a cluster with ${what}`, () => {
    expect(message(found, wanted, 'b')).toMatch(/give each peer of each cluster a directory of its own\.$/)
  })

test('a directory of another peer of the same cluster names the id that it needs', () => {
  expect(message(one, one, 'b')).toMatch(/a directory of its own\. If .+ set self to 'a'$/)
})

test('names the cluster to set if only its name differs', () => {
  const owner = (name: string) => ({ cluster: `${name}~0123456789abcdef`, peer: 'a' })
  expect(foreignFolder('data', owner('old'), owner('new')).message).toContain('set cluster=old.')
})
