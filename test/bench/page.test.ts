import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { chart } from '../../bench/handover/chart.mjs'
import { duration, leaseWait, table, withBlock, wrap } from '../../bench/harness/page.mjs'
import { headlineOf, summaryOf } from '../../bench/harness/summary.mjs'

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
        'summary',
        'handover',
        'restart',
        'faults',
        'databases',
        'jobs queues',
        'ticks',
        'jobs replicas',
        'bursts',
        'spread',
        'cost',
      ],
    ],
  ])('finds its block in %s', (path, names) => {
    const page = read(path)
    for (const name of names) expect(withBlock(page, name, 'new')).toContain(block(name, 'new'))
  })

  it('has the same figures in the README as in the manual', () => {
    const page = read('docs/performance.md')
    expect(page).toContain(block('summary', summaryOf(page)))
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
    const semaphore = {
      store: 'Redis',
      candidates: 'redis-semaphore 5.8.0',
      paused: '10 s lease, **overlap 0.41 ms**',
      'cut off': '10 s lease, **overlap over 6 s**',
      'connection closed': 'keeps working',
    }
    const tokenMode = {
      store: 'PostgreSQL',
      candidates: 'Mandate, token mode',
      paused: '-',
      'cut off': '-',
      'connection closed': 'keeps working',
    }
    const summary = (...handover: object[]): string =>
      summaryOf(block('handover', table(handover)) + block('faults', table([semaphore, tokenMode])))

    it('names two leaders only if the overlap did not end', () => {
      expect(summary(ours)).toContain('| freezes | - | - | - | up to 10 s |')
      expect(summary(ours)).toContain('| is cut off | - | - | - | **two leaders** |')
    })

    it('does not promise that a leader in token mode wins the race to reconnect', () => {
      expect(summary(ours)).toContain(
        '| loses its connection | - | reconnects or is replaced | - | keeps working |',
      )
    })

    it('gives the median shutdown on Kubernetes, if that was measured', () => {
      expect(summary(ours)).toContain('a shutdown costs 21 ms')
      expect(summary({ ...ours, store: 'etcd' })).not.toContain('Kubernetes')
    })

    it('compares that median with the median of client-go, if that was measured', () => {
      const clientGo = onKubernetes('client-go 0.20', '**1.3 s** (3.1 s, 11)')
      const headline = (...rows: object[]) => headlineOf(block('handover', table(rows))).replaceAll('\n', ' ')
      expect(headline(ours, clientGo)).toContain('the median is 21 ms, where client-go 0.20 needs 1.3 s.')
      expect(headline(ours)).not.toContain('client-go')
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
