import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { chart } from '../../bench/handover/chart.mjs'
import { leaseWait, table, withBlock } from '../../bench/harness/page.mjs'
import { summaryOf } from '../../bench/harness/summary.mjs'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const block = (name: string, text: string): string =>
  `<!-- bench ${name} -->\n\n${text}\n\n<!-- /bench ${name} -->`

describe('a published benchmark', () => {
  it('replaces its own block and nothing else', () => {
    const page = (text: string): string => `intro\n${block('a', text)}\nprose\n${block('b', 'kept')}\n`
    expect(withBlock(page('old'), 'a', 'new $&')).toBe(page('new $&'))
  })

  it('refuses a block that is not closed', () => {
    expect(() => withBlock('<!-- bench a -->\nprose', 'a', 'new')).toThrow('<!-- /bench a -->')
  })

  it.each([
    ['README.md', ['summary']],
    [
      'docs/performance.md',
      ['handover', 'faults', 'databases', 'jobs queues', 'jobs replicas', 'bursts', 'spread', 'cost'],
    ],
  ])('finds its block in %s', (path, names) => {
    const page = read(path)
    for (const name of names) expect(withBlock(page, name, 'new')).toContain(block(name, 'new'))
  })

  it('has the same figures in the README as in the manual', () => {
    expect(read('README.md')).toContain(block('summary', summaryOf(read('docs/performance.md'))))
  })

  it('shows a wait as the lease only if the lease explains it', () => {
    expect(leaseWait(7800, 10_000)).toBe('up to the 10 s lease')
    expect(leaseWait(23_700, 10_000)).toBeUndefined()
    expect(leaseWait(7800, undefined)).toBeUndefined()
  })

  it('leaves out the row of a failed measurement', () => {
    expect(table([undefined, { store: 'Redis' }])).toBe('| store |\n| --- |\n| Redis |')
  })

  it('draws bars on a logarithmic scale, and none for a missing value', () => {
    const svg = chart([{ label: 'Mandate', isOurs: true, values: { stop: 10, crash: null, kill: 1000 } }])
    const widths = [...svg.matchAll(/<rect x=[^>]* width="(\d+)"/g)].map(([, width]) => Number(width))
    expect(widths).toEqual([32, 96])
  })
})
