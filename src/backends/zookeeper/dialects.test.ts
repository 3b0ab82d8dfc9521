import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { candidateTag, checkDialect, dialectAmong, dialects, newGuid, tagOf, timeoutOf } from './dialects.ts'

const uuid = '6ba7b810-9dad-41d1-80b4-00c04fd430c8'

describe('the order of candidates', () => {
  it('in Curator follows the text after the last latch- or lock-, or else the whole name', () => {
    const { order } = dialects['curator-latch']
    const names = [
      `_c_${uuid}-latch-0000000002`,
      `_c_${uuid}-latch-0000000010`,
      'latch-latch-0000000001',
      'billing',
    ]
    expect(order(names.toReversed())).toEqual([names[2], names[0], names[1], names[3]])
  })

  it('in Curator may put an unrelated child before all others', () => {
    expect(dialects['curator-lock'].order([`_c_${uuid}-lock-0000000002`, '-'])[0]).toBe('-')
  })

  it('in Curator compares strings, so a negative number comes first', () => {
    const names = [`_c_${uuid}-latch-2147483647`, `_c_${uuid}-latch--2147483648`]
    expect(dialects['curator-latch'].order(names)).toEqual(names.toReversed())
  })

  it('in kazoo ignores other children, and follows the ten-digit number', () => {
    const guid = uuid.replaceAll('-', '')
    const names = [
      `${guid}__lock__0000000007`,
      'lease_holder',
      `${guid}__rlock__0000000001`,
      `x__lock__0000000003`,
    ]
    expect(dialects.kazoo.order(names)).toEqual([names[3], names[0]])
  })
})

describe('the name of our znode', () => {
  it.each(Object.keys(dialects) as (keyof typeof dialects)[])('in %s is found again by its guid', (name) => {
    const dialect = dialects[name]
    const guid = newGuid('worker-7', 4000, seededRandom(1))
    expect(guid).toMatch(/^[0-9a-f]{32}$/)
    const node = `${dialect.prefix(guid)}0000000012`
    expect(dialect.guidOf(node)).toBe(guid)
    expect(tagOf(guid)).toBe(candidateTag('worker-7'))
    expect(dialect.order([node])).toEqual([node])
  })

  it("differs from another library's in the version of its UUID", () => {
    expect(tagOf(uuid.replaceAll('-', ''))).toBeUndefined()
    expect(dialects['curator-latch'].guidOf('latch-0000000001')).toBeUndefined()
  })

  it('is different each time, even for one candidate', () => {
    const random = seededRandom(1)
    const guids = Array.from({ length: 100 }, () => newGuid('a', 4000, random))
    expect(new Set(guids).size).toBe(100)
    expect(new Set(guids.map(tagOf)).size).toBe(1)
    expect(tagOf(newGuid('b', 4000, random))).not.toBe(tagOf(guids[0]!))
  })

  it('contains the session timeout, unlike that of another library or an older release', () => {
    for (const timeoutMs of [400, 4000, 86_400_000])
      expect(timeoutOf(newGuid('a', timeoutMs, seededRandom(1)))).toBe(timeoutMs)
    expect(timeoutOf(uuid.replaceAll('-', ''))).toBeUndefined()
    expect(timeoutOf('0123456789ab8abc8000000000000000')).toBeUndefined()
  })
})

describe('a candidate of one dialect', () => {
  const kazoo = `${uuid.replaceAll('-', '')}__lock__0000000003`
  const latch = `_c_${uuid}-latch-0000000004`
  const lock = `_c_${uuid}-lock-0000000005`

  it('is refused behind one of another dialect, with an error that names both', () => {
    const check = (): void => checkDialect(dialects['curator-latch'], [latch, kazoo], latch)
    expect(check).toThrow(/'curator-latch', but '.*__lock__0000000003' .* with 'kazoo'/)
    expect(() => checkDialect(dialects['curator-lock'], [latch, lock], lock)).toThrow("with 'curator-latch'")
  })

  it('accepts later candidates of another dialect, and children of no dialect', () => {
    checkDialect(dialects.kazoo, [latch, lock, kazoo], kazoo)
    checkDialect(dialects['curator-latch'], ['billing', latch], latch)
  })
})

it('an observer uses the dialect of the oldest candidate', () => {
  const [latch, kazoo] = [`_c_${uuid}-latch-0000000002`, 'a__lock__0000000003']
  expect(dialectAmong([latch], dialects.kazoo).name).toBe('curator-latch')
  expect(dialectAmong([kazoo, latch], dialects.kazoo).name).toBe('curator-latch')
  expect(dialectAmong(['notes'], dialects.kazoo).name).toBe('kazoo')
})
