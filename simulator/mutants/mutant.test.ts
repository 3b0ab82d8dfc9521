import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { transformSync } from 'rolldown/utils'
import { describe, expect, it, onTestFinished } from 'vitest'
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

describe('the file of an area', () => {
  const entry = (name: string): string =>
    `## ${name}\nclaim: c\nsource: s\n\n--- src/a.ts\n kept\n-old\n+new\n`
  const read = (text: string): Mutant[] => {
    const folder = mkdtempSync(join(tmpdir(), 'mandate-planted-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'area.diff'), text)
    return readMutants(folder)
  }

  it('holds several bugs, and the empty line between them belongs to neither', () => {
    const change = { find: 'kept\nold\n', replace: 'kept\nnew\n' }
    expect(read(`${entry('one')}\n${entry('two')}`)).toMatchObject([
      { name: 'one', ...change },
      { name: 'two', ...change },
    ])
  })

  it('is refused if a name is used twice, or a bug has another format', () => {
    expect(() => read(`${entry('one')}\n${entry('one')}`)).toThrow(/'one'.*the same name/)
    expect(() => read(`${entry('one')}\n## two\nclaim: c\n`)).toThrow(/'two'.*not in the format/)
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
    expect(() => plant(mutant, code)).toThrow(/'example' in mutants\/ does not fit/)
  })
})
