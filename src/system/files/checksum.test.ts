import { describe, expect, it } from 'vitest'
import { jsonIn } from '../../clients/foreign-data.ts'
import { withChecksum, withoutChecksum } from './checksum.ts'

describe.each(['{"token":12}', '[{"token":12},{"token":7}]', '{}'])('a file with %s', (json) => {
  const content = JSON.parse(json) as object

  it('is never read as something else after a bit has flipped', () => {
    const bytes = Buffer.from(withChecksum(json))
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const damaged = bytes.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte))
      expect(jsonIn(withoutChecksum(damaged.toString()) ?? '') ?? content).toMatchObject(content)
    }
  })

  it('is read by releases with and without checksums', () => {
    expect([withChecksum(json), json].map(withoutChecksum)).toEqual([json, json])
    expect(JSON.parse(withChecksum(json))).toMatchObject(content)
  })
})
