import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { layoutOf, rangeEnd } from '../../clients/etcd/layout.ts'
import { bytes, decodeValue, encodeValue, text } from './key-value.ts'

describe('keys', () => {
  it("end with the lease in hexadecimal without leading zeros, as in Go's concurrency package", () => {
    expect(layoutOf('go', '').key('billing', 0xb18a206c9dc2e05n)).toBe('billing/b18a206c9dc2e05')
    expect(layoutOf('go', 'team/jobs').key('billing', 255n)).toBe('team/jobs/billing/ff')
  })

  it('end with the full decimal lease in the layout of the npm package etcd3', () => {
    expect(layoutOf('etcd3', '').key('expA', 2324035557672801285n)).toBe('election/expA/2324035557672801285')
  })

  it('of one election form a range that excludes elections with a longer name', () => {
    const prefix = layoutOf('go', '').electionPrefix('job')
    const end = rangeEnd(prefix)
    const inside = (key: string): boolean => key >= prefix && key < end
    expect([inside('job/1'), inside('job/ffff'), inside('job-1/1'), inside('job'), inside('jobs/1')]).toEqual(
      [...[true, true, false, false, false]],
    )
  })
})

describe('values', () => {
  it('begin with the plain id', () => {
    expect(text(encodeValue('worker 7', {}))).toBe('worker 7')
    expect(text(encodeValue('worker 7', { url: 'http://x' })).split('\n')[0]).toBe('worker 7')
  })

  it('are decoded as they were encoded', async () => {
    const id = fc
      .string({ minLength: 1, maxLength: 50 })
      .filter((each) => !/\p{Cc}|\p{Surrogate}|[\u2028\u2029]/u.test(each))
    const metadata = fc.dictionary(fc.string(), fc.string())
    await fc.assert(
      fc.property(id, metadata, (name, facts) => {
        const decoded = decodeValue(encodeValue(name, facts))
        expect(decoded.id).toBe(name)
        expect({ ...decoded.metadata }).toEqual({ ...facts })
      }),
    )
  })

  it.each([
    ['a text that is not ours', 'any\nthing', 'any\ufffdthing'],
    ['JSON that is not ours', 'id\n{"metadata":7}', 'id\ufffd{"metadata":7}'],
    ['metadata that is no text', 'id\n{"metadata":{"a":1}}', 'id\ufffd{"metadata":{"a":1}}'],
    ['a terminal command', '\u001b[2Jx', '\ufffd[2Jx'],
    ['a terminal command before metadata', '\u001b[2Jx\n{"metadata":{}}', '\ufffd[2Jx'],
    ['nothing', '', ''],
  ])('written by other programs are read as an id: %s', (_, value, id) => {
    expect(decodeValue(bytes(value))).toEqual({ id, metadata: {} })
  })

  it('yield a short id, whatever their length and content', () => {
    expect(decodeValue(new Uint8Array(10_000).fill(0xff)).id.length).toBeLessThanOrEqual(253)
  })
})
