import { describe, expect, it } from 'vitest'
import { lookUpOf, portOf, type Discover } from './look-up.ts'
import { refusalOf } from '../../../../test/support/refusal.ts'

const names = {
  addresses: (name: string) =>
    name === 'billing' ? Promise.resolve(['10.0.0.1', 'fd00::2']) : Promise.reject(new Error('ENOTFOUND')),
  services: () => Promise.resolve([{ name: 'a.example.com', port: 7402 }]),
}

describe('lookUpOf', () => {
  it.each<[Discover, readonly string[]]>([
    ['dns:billing:7401', ['10.0.0.1:7401', '[fd00::2]:7401']],
    ['dns:_mandate._tcp.example.com', ['a.example.com:7402']],
    ['a:7401, b:7402', ['a:7401', 'b:7402']],
    [['a:7401'], ['a:7401']],
    [() => Promise.resolve(['c:7401']), ['c:7401']],
  ])('finds the addresses of %j', async (discover, addresses) => {
    expect(await lookUpOf(discover, names)()).toEqual(addresses)
  })

  it.each([
    'dns:',
    'dns:billing:0',
    'dns:billing:65536',
    'dns:billing/x:1',
    'a',
    'a@b:1',
    '',
    ['a:7401', 'b'],
    [],
  ])('refuses %j', (discover) => {
    expect(() => lookUpOf(discover, names)).toThrow(refusalOf(/^(discover|address)$/))
  })

  it('names addresses that cannot be resolved, and refuses invalid results of a function', async () => {
    await expect(lookUpOf('dns:other:7401', names)()).rejects.toMatchObject({
      code: 'BACKEND_UNAVAILABLE',
      message: expect.stringContaining('cannot look up other (ENOTFOUND)'),
    })
    await expect(lookUpOf(() => ['a'], names)()).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
  })
})

it.each<[Discover, number | undefined]>([
  ['dns:billing:7401', 7401],
  ['a:7401,b:7401', 7401],
  ['a:7401,b:7402', undefined],
  ['dns:_mandate._tcp.example.com', undefined],
  [() => [], undefined],
])('the port of %j is %j', (discover, port) => {
  expect(portOf(discover)).toBe(port)
})
