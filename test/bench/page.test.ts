import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { chart } from '../../bench/handover/chart.mjs'
import { headlineOf } from '../../bench/harness/headline.mjs'
import { duration, leaseWait, table, withBlock, wrap } from '../../bench/harness/page.mjs'
import { quotedBlocks, verdictsOf } from '../../bench/harness/verdicts.ts'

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
    ['README.md', ['headline']],
    [
      'docs/performance.md',
      [
        'verdicts',
        'handover',
        'faults',
        'fencing',
        'locks postgres',
        'locks redis',
        'jobs queues',
        'triggers',
      ],
    ],
    [
      'bench/FIGURES.md',
      [
        'distant',
        'restart',
        'databases',
        'databases memory',
        'ticks',
        'jobs replicas',
        'bursts',
        'schedules',
        'spread',
        'cost',
        ...['mysql', 'mongodb', 'etcd', 'zookeeper', 'raft'].map((store) => `locks ${store}`),
      ],
    ],
  ])('finds its block in %s', (path, names) => {
    const page = read(path)
    for (const name of names) expect(withBlock(page, name, 'new')).toContain(block(name, 'new'))
  })

  it('is quoted with its own figures in the README and in the table of wins and losses', () => {
    const page = read('docs/performance.md')
    expect(page).toContain(block('verdicts', verdictsOf(page + read('bench/FIGURES.md'))))
    expect(read('README.md')).toContain(block('headline', headlineOf(page)))
  })

  it('shows a wait as the lease only if the lease explains it', () => {
    expect(leaseWait(7800, 10_000)).toBe('10 s lease')
    expect(leaseWait(23_700, 10_000)).toBeUndefined()
    expect(leaseWait(7800, undefined)).toBeUndefined()
  })

  it.each([
    [0.412, '0.41 ms'],
    [8, '8.0 ms'],
    [32.6, '33 ms'],
    [545, '550 ms'],
    [999.6, '1.0 s'],
    [23_700, '24 s'],
  ])('shows %d ms with two significant digits', (ms, text) => {
    expect(duration(ms)).toBe(text)
  })

  it('wraps its prose as the manual does', () => {
    expect(wrap(`${'a'.repeat(118)} b c`)).toBe(`${'a'.repeat(118)} b\nc`)
  })

  describe('in the README', () => {
    const onKubernetes = (candidates: string, SIGTERM: string) => ({
      store: 'Kubernetes',
      candidates,
      SIGTERM,
    })
    const ours = onKubernetes('Mandate', '**21 ms** (40 ms, 11)')

    it('compares the median shutdown with the median of client-go, if that was measured', () => {
      const clientGo = onKubernetes('client-go 0.20', '**1.3 s** (3.1 s, 11)')
      const headline = (...rows: object[]) => headlineOf(block('handover', table(rows))).replaceAll('\n', ' ')
      expect(headline(ours, clientGo)).toContain('the median is 21 ms, where client-go 0.20 needs 1.3 s.')
      expect(headline(ours)).not.toContain('client-go')
    })
  })

  describe('in the table of wins and losses', () => {
    /** The rows that one block leads to, while the others are empty. */
    function verdicts(name: string, ...tables: object[][]): string[] {
      const others = [...quotedBlocks].map((each) => block(each, ''))
      const pages = [block(name, tables.map((rows) => table(rows)).join('\n\n')), ...others].join('\n')
      return verdictsOf(pages).split('\n').slice(2)
    }
    const hot = (name: string, perSecond: string) => ({ 'a hot lock': name, '1 ms': perSecond })

    it.each([
      ['1,300', '**faster**'],
      ['1,100', 'level'],
      ['900', 'level'],
      ['700', 'slower'],
    ])('judges a rate of %s beside a best peer with 1,000 as %s', (ours, verdict) => {
      const rows = [
        hot('Mandate', ours),
        hot('Mandate, tuned', '9,000'),
        hot('a 1.0', '90'),
        hot('b 2.1', '1,000'),
      ]
      expect(verdicts('locks redis', [{ 'free locks': 'Mandate', other: '1' }], rows)).toEqual([
        `| ${verdict} | A hot lock, short work | Redis | ${ours} a second | 1,000 a second (b) |`,
      ])
    })

    it('compares times across units, counts a wait as the whole lease, and lists the wins first', () => {
      const row = (candidates: string, SIGTERM: string, killed: string) => ({
        store: 'PostgreSQL',
        candidates,
        lease: '10 s',
        SIGTERM,
        'kill -9': killed,
      })
      const rows = [
        row('Mandate', '**1.2 s** (1.3 s, 11)', '**lease** (9.3 s, 3)'),
        row('peer', '**800 ms** (9.0 s, 11)', '**18 s** (18 s, 2)'),
      ]
      expect(verdicts('handover', rows)).toEqual([
        '| **faster** | Takeover after `kill -9` | PostgreSQL | up to 10 s | 18 s (peer) |',
        '| slower | Handover at a shutdown | PostgreSQL | 1.2 s | 800 ms (peer) |',
      ])
    })

    it('claims no win over a peer that has no overlap either', () => {
      const cutOff = (candidates: string, cell: string) => ({ store: 'Redis', candidates, 'cut off': cell })
      const rows = [cutOff('Mandate', '10 s lease'), cutOff('a', '10 s lease, **overlap over 6 s**')]
      expect(verdicts('faults', rows)).toEqual([
        '| **safer** | A leader is cut off | Redis | no overlap | overlap over 6 s (a) |',
      ])
      expect(verdicts('faults', [...rows, cutOff('b', '10 s lease')])[0]).toMatch(/^\| level /)
    })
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
