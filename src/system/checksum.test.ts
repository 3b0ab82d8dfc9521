import { describe, expect, it } from 'vitest'
import { verified, withChecksum } from './checksum.ts'
import { jsonCodec } from '../codec.ts'
import { count, list, object } from '../shapes.ts'

const record = object({ token: count })

describe.each([
  { shape: record, content: { token: 12 } },
  { shape: list(record, 2), content: [{ token: 12 }, { token: 7 }] },
])('a file with $content', ({ shape, content }) => {
  const plain = jsonCodec<unknown>('file', shape)
  const checked: typeof plain = {
    encode: (value) => withChecksum(plain.encode(value)),
    decode: (bytes) => plain.decode(verified(bytes)),
  }

  it('is never read as something else after a bit has flipped', () => {
    const bytes = checked.encode(content)
    const read = Array.from({ length: bytes.length * 8 }).flatMap((_, bit) => {
      try {
        return [checked.decode(bytes.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte)))]
      } catch {
        return []
      }
    })
    expect(read).toEqual(read.map(() => content))
  })

  it('is read by releases with and without checksums', () => {
    for (const writer of [plain, checked])
      for (const reader of [plain, checked]) expect(reader.decode(writer.encode(content))).toEqual(content)
  })
})
