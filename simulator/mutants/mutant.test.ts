import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'rolldown/utils'
import { describe, expect, it } from 'vitest'
import { cloneRoot, plant, readMutants, type Mutant } from './mutant.ts'

const root = cloneRoot()
const mutants = readMutants(join(root, 'mutants'))

describe('every planted bug', () => {
  it.each(mutants)('$name can be applied, and the code still parses', (mutant) => {
    const path = join(root, 'src', mutant.file)
    expect(transformSync(path, plant(mutant, readFileSync(path, 'utf8'))).errors).toEqual([])
  })

  it.each(mutants)('$name names its claim, its source and an existing test', ({ claim, source, test }) => {
    expect(claim).toMatch(/^\w.{20,}\.$/)
    expect(source).toMatch(/\w{3,}/)
    expect(test === null || existsSync(join(root, test))).toBe(true)
  })
})

describe('a planted bug', () => {
  const mutant: Mutant = {
    name: 'example',
    claim: '',
    source: '',
    test: null,
    file: 'a.ts',
    find: 'one\n',
    replace: "$& $' $1\n",
  }

  it('changes whole lines, without any special characters', () => {
    expect(plant(mutant, 'one\nto one\ntwo')).toBe("$& $' $1\nto one\ntwo")
  })

  it.each(['nothing', 'one\none\n'])('is refused by name when its lines are not there once: %j', (code) => {
    expect(() => plant(mutant, code)).toThrow(/mutants\/example\.diff does not fit/)
  })
})
