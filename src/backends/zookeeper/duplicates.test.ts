import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { dialects, newGuid } from './dialects.ts'
import { Duplicates } from './duplicates.ts'

const latch = dialects['curator-latch']
const random = seededRandom(1)
const nodeOf = (id: string, timeoutMs: number): string =>
  `${latch.prefix(newGuid(id, timeoutMs, random))}0000000001`
const duplicates = (): Duplicates => new Duplicates(latch, newGuid('a', 4000, random), 4000)

describe('an older candidate with the same id', () => {
  it('counts as alive if it outlasts its session timeout', () => {
    const seen = duplicates()
    const node = nodeOf('a', 30_000)
    expect(seen.leftMs([node], 'a', 0)).toBe(60_000)
    expect(seen.leftMs([node], 'a', 59_000)).toBe(1000)
    expect(() => seen.leftMs([node], 'a', 60_000)).toThrow(/'a' is in use by another live process/)
  })

  it('is assumed to have our timeout if an older release left none in its name', () => {
    const [, digits] = /^_c_(.*)-latch-/.exec(nodeOf('a', 30_000)) ?? []
    const older = `_c_${digits?.slice(0, 19)}8${digits?.slice(20)}-latch-0000000001`
    expect(duplicates().leftMs([older], 'a', 0)).toBe(8000)
  })

  it('gets its full timeout again after a reconnect, as it may on the servers', () => {
    const seen = duplicates()
    const node = nodeOf('a', 4000)
    seen.leftMs([node], 'a', 0)
    seen.restart()
    expect(seen.leftMs([node], 'a', 7000)).toBe(8000)
  })

  it('is not confused with other ids or with candidates of other libraries', () => {
    const native = '_c_6ba7b810-9dad-41d1-80b4-00c04fd430c8-latch-0000000001'
    expect(duplicates().leftMs([nodeOf('b', 4000), native], 'a', 0)).toBeUndefined()
  })
})
