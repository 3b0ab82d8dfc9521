import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fieldsOf } from '../foreign-data.ts'
import { bigintOf, listOf, parseExact, stringifyExact } from './exact-json.ts'
import { LOCK_FLAG } from './lock-value.ts'

describe('JSON with integers above 2^53', () => {
  it('reads and writes every digit of the lock flag', () => {
    expect(stringifyExact({ Flags: LOCK_FLAG })).toBe('{"Flags":3304740253564472344}')
    const { Flags } = parseExact('{"Flags": 3304740253564472344}') as { Flags: unknown }
    expect(bigintOf(Flags)).toBe(3304740253564472344n)
    // `JSON.parse` gives the same number for the lock flag and the one after it.
    expect(JSON.parse('3304740253564472344')).toBe(JSON.parse('3304740253564472345'))
  })

  it('distinguishes two flags that round to the same double', () => {
    expect(parseExact('3304740253564472344')).not.toBe(parseExact('3304740253564472345'))
  })

  it('leaves numbers inside strings unchanged', () => {
    const text = '{"Key": "a \\"3304740253564472344\\" b", "n": 1.5, "e": 1e21, "k": [12345678901234567890]}'
    expect(parseExact(text)).toEqual({
      Key: 'a "3304740253564472344" b',
      n: 1.5,
      e: 1e21,
      k: ['12345678901234567890'],
    })
  })

  it('round-trips any 64-bit number and any string', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), fc.string(), (number, text) => {
        const back = parseExact(stringifyExact({ number, text, list: [number, text] })) as Record<
          string,
          unknown
        >
        expect(bigintOf(back['number'])).toBe(number)
        expect(back['text']).toBe(text)
      }),
    )
  })

  it.each([[-1], [1.5], ['x'], [null], ['123456789012345678901']])(
    'does not accept %s as an index',
    (value) => {
      expect(bigintOf(value)).toBeUndefined()
    },
  )
})

it('reads a non-object as empty, and rejects a non-list', () => {
  for (const value of [null, 5, 'x', undefined]) expect(fieldsOf(value)).toEqual({})
  expect(listOf(null)).toEqual([])
  expect(listOf([null, { a: 1 }])).toEqual([{}, { a: 1 }])
  expect(() => listOf(5)).toThrow(expect.objectContaining({ code: 'PROTOCOL_ERROR' }))
})
