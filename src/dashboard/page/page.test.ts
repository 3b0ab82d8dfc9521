import { expect, onTestFinished, test } from 'vitest'
import { electionReport, overviewOf } from '../../../test/support/findings.ts'
import { memory } from '../../backends/memory.ts'
import type { PeerReport } from '../../contract/cluster-report.ts'
import { startHttp } from '../../cli/http/start-http.ts'
import { LeaderHistory } from '../leader-history.ts'
import type { ObservedElection } from '../leader-history.ts'
import { dashboardPage } from './page.ts'
import type { View } from './view.ts'

const view = { query: new URLSearchParams(), heading: '' }
const nothing = overviewOf()
const service = {
  command: 'peer',
  leaseMs: 1000,
  live: () => undefined,
  ready: () => undefined,
  metrics: () => [],
  overview: () => Promise.resolve(nothing),
  failed: () => undefined,
}

function titleOf(given: Parameters<typeof overviewOf>[0]): string | undefined {
  return /<title>(.*)</.exec(dashboardPage(overviewOf(given), view).body)?.[1]
}

const vacant = (name: string) => [electionReport(name)]

function ledBy(id: string, token: string, heldMs: number | null = null): ObservedElection {
  return { name: 'billing', state: 'led', leader: { id, token }, heldMs }
}

test('the page shows who leads, with which token and since when', () => {
  const history = new LeaderHistory()
  history.update([ledBy('web-1', '7', 5000)], 60_000)
  const leader = { id: 'web-1', token: '7', scope: 's', rank: null, metadata: {} }
  const elections = [electionReport('billing', { leader })]
  const overview = overviewOf({ at: 120_000, elections, leaderships: history.leaderships(120_000) })
  const { body } = dashboardPage(overview, view)
  expect(body).toContain('<title>All fine: web-1 leads billing</title>')
  expect(body).toContain('<td data-column="Token">7</td>')
  expect(body).toContain('title="1970-01-01 00:00:55 UTC">65 s ago</time>')
})

test('an old reading gives its age and is never fine, and a store that cannot be read is a problem', () => {
  const old = { elections: vacant('billing'), staleMs: 12_000 }
  expect(titleOf({ staleMs: Infinity })).toBe('One moment: reading the store')
  expect(titleOf(old)).toBe('One moment: reading the store, which was last read 12 s ago')
  expect(titleOf({ ...old, name: 'billing' })).toBe('1 problem: billing has no leader (as of 12 s ago)')
  expect(titleOf({ readFailure: 'ECONNREFUSED' })).toBe('1 problem: cannot read the store')
})

test('a store is neutral while it holds nothing but idle elections', () => {
  expect(titleOf({ elections: vacant('mandate-doctor') })).toMatch(/^Nothing is stored: .* prefix$/)
  expect(dashboardPage(nothing, view).body).toContain('class="verdict quiet"')
  expect(titleOf({ elections: vacant('billing') })).toBe('Nobody leads: 1 election without candidates')
})

test('a crash loop explains a vacancy, and gives way to a report of the error or an outage', () => {
  const crashLoop = { election: 'billing', leaderships: 6, replica: 'web-1' }
  const looping = { name: 'billing', elections: vacant('billing'), crashLoop }
  const failures = [
    { kind: 'failing' as const, election: 'billing', replica: 'web-1', error: 'no table', since: 0 },
  ]
  expect(titleOf(looping)).toBe('1 problem: billing keeps losing its leader')
  expect(titleOf({ ...looping, failures })).toBe('1 problem: billing keeps failing')
  expect(titleOf({ crashLoop, readFailure: 'ECONNREFUSED' })).toBe('1 problem: cannot read the store')
})

test('the page shows each peer with its role, its term and its lag', () => {
  const known = {
    voter: true,
    lastHeardMs: 0,
    version: '1',
    logBytes: 0,
    logBytesMax: null,
    lastWriteMs: 1.25,
    term: '3',
  }
  const peerOf = (id: string, role: PeerReport['role'], appliedIndex: string): PeerReport => ({
    ...known,
    id,
    role,
    appliedIndex,
    address: `${id}:7000`,
    reachable: true,
    problem: null,
  })
  const peers = [peerOf('n1', 'leader', '9'), peerOf('n2', 'follower', '7'), peerOf('n3', 'follower', '8')]
  const quorum = { size: 2, reachable: 2, ok: true }
  const cluster = { id: 'c', leader: 'n1', term: '3', quorum, peers, missing: [], rivals: [] }
  const { body } = dashboardPage(overviewOf({ cluster }), view)
  expect(body).toContain('<td data-column="Role">keeps the log</td><td data-column="Term">3</td>')
  expect(body).toContain('<td data-column="Role">follower</td><td data-column="Term">3</td>')
  expect(body).toContain('<td data-column="Lag">2 entries</td><td data-column="Disk">1.3 ms</td>')
  expect(body).toContain('<td data-column="Lag">1 entry</td>')
})

test('names, metadata and reasons of users stay text', () => {
  const text = `"><script>alert('&')</script>\u202E`
  const leader = { id: text, token: '7', scope: 's', rank: null, metadata: { [text]: text } }
  const elections = [
    electionReport(text, { leader, waiting: [{ id: text, priority: 0 }] }),
    electionReport(text, { state: 'unknown', lastReason: text }),
  ]
  const { body, headers } = dashboardPage(overviewOf({ elections }), {
    ...view,
    probes: { live: text, ready: text },
  })
  expect(body).not.toContain('<script>')
  expect(body).not.toContain('\u202E')
  expect(body).toContain('&#60;script&#62;alert(&#39;&#38;&#39;)')
  expect(headers?.['content-security-policy']).toMatch(/^default-src 'none'; script-src 'self'; /)
})

test('a leadership ends when another candidate leads', () => {
  const history = new LeaderHistory()
  history.update([ledBy('a', '1')], 1000)
  history.update([ledBy('b', '2')], 4000)
  const election = 'billing'
  expect(history.leaderships(5000)).toEqual([
    { election, leader: 'b', token: '2', fromMs: 4000, isStartKnown: true, toMs: null },
    { election, leader: 'a', token: '1', fromMs: 1000, isStartKnown: false, toMs: 4000 },
  ])
  expect(history.leaderships(4000 + 3_600_000)).toHaveLength(1)
})

test('a leadership ends when its leader becomes unknown, and continues if the same leader is found', () => {
  const history = new LeaderHistory()
  const unknown: ObservedElection = { name: 'billing', state: 'unknown', leader: null, heldMs: null }
  history.update([ledBy('a', '1')], 1000)
  history.update([unknown], 2000)
  history.update([unknown], 3000)
  expect(history.leaderships(9000)).toMatchObject([{ leader: 'a', fromMs: 1000, toMs: 2000 }])
  history.update([ledBy('a', '1')], 9000)
  expect(history.leaderships(9000)).toMatchObject([{ leader: 'a', fromMs: 1000, toMs: null }])
})

test('if a token is set, the page is served only to requests that carry it', async () => {
  const access = {
    address: { host: '127.0.0.1', port: 0 },
    bearer: (authorization?: string) => authorization === 'Bearer secret',
  }
  const server = await startHttp(access, service)
  onTestFinished(() => server.close())
  const page = `${server.url}/ui`
  const refused = await fetch(page)
  expect(refused.status).toBe(401)
  expect(await refused.text()).toContain('<form id="sign-in">')
  for (const path of ['', '/ui/']) {
    expect((await fetch(server.url + path, { headers: { accept: 'text/html' } })).url).toBe(page)
    expect((await fetch(server.url + path)).redirected).toBe(false)
  }
  const answer = await fetch(page, { headers: { authorization: 'Bearer secret' } })
  expect(answer.status).toBe(200)
  expect(answer.headers.get('content-type')).toBe('text/html; charset=utf-8')
})

test("the commands on a command's own page come with the prefix of its database", async () => {
  const backend = Object.assign(memory(), { prefix: 'ops' })
  onTestFinished(() => backend.close())
  const server = await startHttp(
    { address: { host: '127.0.0.1', port: 0 }, bearer: undefined },
    {
      ...service,
      overview: () => Promise.resolve(overviewOf({ readFailure: 'down' })),
      operated: { backend, election: null, requested: () => undefined },
    },
  )
  onTestFinished(() => server.close())
  expect(await (await fetch(`${server.url}/ui`)).text()).toContain('<code>prefix=ops</code>')
})

test('an outage does not make an election of the name that was asked about, unless it is known to be one', () => {
  const outage = { name: 'slow', elections: [electionReport('slow', { state: 'unknown' })], outage: 'down' }
  expect(dashboardPage(overviewOf(outage), view).body).not.toContain('Elections')
  expect(dashboardPage(overviewOf({ ...outage, isElection: true }), view).body).toContain('Elections')
})

test('commands come with what a fresh shell needs, unless they have the flags of the store', () => {
  const hintOn = (more: Partial<View>) =>
    /Commands need.*?<\/p>/.exec(
      dashboardPage(overviewOf({ readFailure: 'down' }), { ...view, ...more }).body,
    )?.[0]
  expect(hintOn({ prefix: 'ops.mandate' })).toMatch(/MANDATE_BACKEND.*prefix=ops\.mandate/)
  expect(hintOn({ store: { name: 'redis://db', flags: [] } })).toContain('MANDATE_BACKEND')
  expect(hintOn({ store: { name: 'redis://db', flags: ['--backend', 'redis://db'] } })).toBeUndefined()
})
