import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { HOUR_MS, storePastJobs, type PastJob } from '../../test/support/past-jobs.ts'
import { refusalOf } from '../../test/support/refusal.ts'
import { memory } from '../backends/memory.ts'
import type { Backend } from '../contract/backend.ts'
import { createElection } from '../election/election.ts'
import { encodeStuckWork } from '../election/reports/stuck-report.ts'
import { MandateError } from '../errors.ts'
import { emptyRecord, withEnd, withStart } from '../jobs/format/record.ts'
import { createJobs } from '../jobs/index.ts'
import { createDashboard, readStatus, type Viewer } from './index.ts'

const PAGE = 'http://shop.example/admin/mandate'
const operator: Viewer = { user: 'ada', may: 'operate' }
const own = { 'x-requested-with': 'mandate', origin: 'http://shop.example', 'sec-fetch-site': 'same-origin' }

const fine = (job: string): PastJob => ({ job, runs: '..', agoMs: HOUR_MS })
const failed = (job: string, error = 'SMTP timeout'): PastJob => ({ ...fine(job), runs: '.x', error })
const decoded = (html: string) =>
  html.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCharCode(+code))
const titleOf = (html: string) => /<title>(.*)</.exec(html)?.[1]
const rowsIn = (html: string) => [...html.matchAll(/<tr data-key.*?<bdi>(.*?)</g)].map(([, first]) => first)

async function shopWith(jobs: readonly PastJob[]) {
  const backend = memory()
  onTestFinished(() => backend.close())
  const held = jobs.length > 0 ? await storePastJobs(backend, 'shop', jobs) : []
  const log: string[] = []
  const logger = { info: (line: string) => log.push(line), warn: (line: string) => log.push(`warn: ${line}`) }
  const dashboard = createDashboard({ backend, name: 'shop', logger })
  const page = async (query = '', viewer = operator) =>
    (await dashboard.fetch(new Request(`${PAGE}?${query}`), viewer)).text()
  const post = (query: string, viewer = operator, headers: Record<string, string> = own) =>
    dashboard.fetch(new Request(`${PAGE}?${query}`, { method: 'POST', headers }), viewer)
  /** The request of the button with this label. */
  const button = async (label: string, query = '') => {
    const found = new RegExp(`data-key="([^"]*)" aria-label="${label}"`).exec(await page(query))
    return decoded(found?.[1] ?? expect.unreachable(`no button ${label}`))
  }
  return { backend, held, dashboard, log, page, post, button }
}

/** A store on which each of the seven buttons has something to do. */
async function busyShop() {
  const shop = await shopWith([
    failed('report'),
    fine('sync'),
    fine('mail'),
    { ...fine('export'), runs: '>' },
  ])
  const { backend } = shop
  await createJobs({ name: 'shop', backend }).pause('mail')
  const leadership = await createElection({ name: 'shop', backend }).campaign()
  const state = async () => [
    await backend.memo?.read('shop.jobs.controls', { signal: new AbortController().signal }),
    leadership.isValid(),
  ]
  return { ...shop, state }
}

describe.each([
  'Retry: report',
  'Dismiss: report',
  'Pause: sync',
  'Resume: mail',
  'Cancel run: export',
  'Run now: sync',
  'Resign: shop',
])('%s', (label) => {
  test('is refused to a reader, without a login and from another site, and logged for the operator', async () => {
    const { post, button, state, log } = await busyShop()
    const [query, before] = [await button(label), await state()]
    const refused = [
      post(query, { user: 'bob', may: 'read' }),
      post(query, { user: 'eve', may: 'nothing' }),
      ...[undefined, null, ''].map((user) => post(query, { user, may: 'operate' })),
      post(query, operator, { ...own, 'sec-fetch-site': 'cross-site' }),
      post(query, operator, { ...own, 'sec-fetch-site': 'same-site' }),
      post(query, operator, { 'x-requested-with': 'x', origin: 'http://other.example' }),
      post(query, operator, { origin: own.origin }),
    ]
    expect(new Set((await Promise.all(refused)).map(({ status }) => status))).toEqual(new Set([403]))
    expect(log[0]).toBe("warn: the dashboard has refused a request of 'bob': you may only read")
    expect(await state()).toEqual(before)

    expect((await post(query)).status).toBe(200)
    await expect.poll(state).not.toEqual(before)
    expect(log.at(-1)).toMatch(new RegExp(`^'ada' asked to .* '${label.split(': ')[1]}'`))
  })

  test('does nothing as a GET, for another name, or without its condition', async () => {
    const { page, post, button, state } = await busyShop()
    const [query, before] = [await button(label), await state()]
    await page(query)
    expect((await post(query.replace('name=shop', 'name=blog'))).status).toBe(404)
    expect((await post(query.replace(/&[^&]*$/, ''))).status).toBe(400)
    expect(await state()).toEqual(before)
  })
})

describe('access', () => {
  test.each(['', 'asset=script', 'name=shop&job=report'])('?%s needs a user who may read', async (query) => {
    const { dashboard } = await shopWith([failed('report')])
    const statusFor = async (viewer: unknown) =>
      (await dashboard.fetch(new Request(`${PAGE}?${query}`), viewer as Viewer)).status
    const mistakes = [
      undefined,
      () => undefined,
      Promise.resolve(operator),
      { user: 'ada' },
      { ...operator, user: {} },
    ]
    for (const viewer of mistakes) expect(await statusFor(viewer)).toBe(500)
    expect(await statusFor({ user: undefined, may: 'operate' })).toBe(403)
    expect(await statusFor({ user: 'eve', may: 'nothing' })).toBe(403)
    expect(await statusFor({ user: 'bob', may: 'read' })).toBe(200)
  })

  test('a reader gets commands in place of buttons', async () => {
    const { page } = await busyShop()
    const html = await page('', { user: 'bob', may: 'read' })
    expect(html).not.toContain('class="action"')
    expect(html).toContain('<code>mandate job retry shop report</code>')
  })

  test('a refusal names the proxy that may have caused it', async () => {
    const { post, button } = await busyShop()
    const headers = { 'x-requested-with': 'x', origin: own.origin, host: '10.0.0.7:3000' }
    expect(await (await post(await button('Pause: sync'), operator, headers)).text()).toContain('Host header')
  })

  test('names, errors, the filter, the user and the nonce stay text, in the page and in the log', async () => {
    const text = `"'><img src=x>\`&`
    const { page, post, button, log } = await shopWith([
      failed(text, `${text}\u202E`),
      failed(`${text}2`, `${text}\u202E`),
    ])
    const viewer = { ...operator, user: `${text}\nforged`, nonce: text }
    for (const query of [{ q: text }, { name: 'shop', job: text }, { jobs: text }] as Record<
      string,
      string
    >[])
      expect(await page(new URLSearchParams(query).toString(), viewer)).not.toMatch(/<img|"'|\u202E/)
    expect((await post(await button('Retry: [^"]*8;'), viewer)).status).toBe(200)
    expect(log).toEqual([expect.not.stringContaining('\n')])
  })
})

test('a repeated request says that a colleague has undone the first one', async () => {
  const { backend, post, button } = await shopWith([fine('sync')])
  const query = `${await button('Pause: sync')}&request-id=1`
  await post(query)
  await createJobs({ name: 'shop', backend }).resume('sync')
  expect(await (await post(query)).text()).toBe(
    "Your earlier request for 'sync' was stored, but another operator has resumed the job since.",
  )
})

test('a handover from an old page spares the successor', async () => {
  const { backend, post, button } = await shopWith([])
  const campaign = (id: string) => createElection({ name: 'shop', backend, candidate: { id } }).campaign()
  await campaign('a')
  const [next, query] = [campaign('b'), await button('(?:Hand over|Resign): shop')]
  expect(await (await post(`${query}&to=c`)).text()).toContain("'c' is not a standby")
  expect(await (await post(`${query}&to=b`)).text()).toBe("'shop' is now led by 'b'.")
  const successor = await next
  expect((await post(query)).status).toBe(409)
  expect((await post(`${query}&request-repeated`)).status).toBe(200)
  expect(successor.isValid()).toBe(true)
})

test("the failure of a crontab's command can be dismissed, but not from a page of the run before", async () => {
  const { backend, page, post, button } = await shopWith([])
  const started = withStart(emptyRecord('shop'), { tick: 5000, replica: 'a', token: '1', startedAt: 5000 })
  const to = JSON.stringify(withEnd(started, { outcome: 'failed', endedAt: 6000, error: 'exit code 1' }))
  await backend.memo?.write('shop', { from: null, to, token: 1n }, { signal: new AbortController().signal })
  const query = await button('Dismiss: shop')
  expect((await post(query.replace('tick=5000', 'tick=4000'))).status).toBe(409)
  expect((await post(query)).status).toBe(200)
  expect(titleOf(await page())).toBe('All fine: 1 job')
})

test("the dashboard of an application can force the handover of a job's stuck work", async () => {
  const { backend, held, post, button } = await shopWith([{ ...fine('export'), runs: '>' }])
  const name = 'shop.job.export'
  const candidate = { metadata: encodeStuckWork({ since: Date.now(), canForce: true }) }
  await held[0]?.close()
  const leadership = await createElection({ name, backend, candidate, logger: false }).campaign()
  expect((await post(await button('Force handover: export'))).status).toBe(200)
  await expect.poll(() => leadership.isValid()).toBe(false)
})

test('the verdict on a trigger that no replica takes has the button that withdraws it', async () => {
  const { backend, page, post, button } = await shopWith([fine('sync')])
  const trigger = { type: 'trigger', job: 'sync', id: Date.now() - HOUR_MS / 2 }
  const change = { from: null, to: JSON.stringify({ lastId: trigger.id, entries: [trigger] }), token: 1n }
  await backend.memo?.write('shop.jobs.controls', change, { signal: new AbortController().signal })
  expect(await page()).toMatch(/withdraw the trigger:<\/bdi> <button [^>]*>Withdraw</)
  await post(await button('Withdraw: sync'))
  expect(titleOf(await page())).toBe('All fine: 1 job')
})

test('a handover to a standby that does not take over names the replica that has', async () => {
  const { backend, post, button } = await shopWith([])
  const election = (id: string) => createElection({ name: 'shop', backend, candidate: { id } })
  const [chosen, begun, stopped] = [
    election('b'),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ]
  void election('a')
    .lead(({ signal }) => {
      // The chosen standby goes away after the leader has accepted it.
      signal.addEventListener('abort', () => void chosen.close().then(stopped.resolve))
      begun.resolve()
      return stopped.promise
    })
    .catch(() => undefined)
  await begun.promise
  chosen.campaign().catch(() => undefined)
  election('c')
    .campaign()
    .catch(() => undefined)
  const query = await button('(?:Hand over|Resign): shop')
  expect(await (await post(`${query}&to=b`)).text()).toMatch(/^'shop' is now led by '[ac]', and not by 'b'/)
})

test("a crontab's run can be cancelled, and no successor is promised for it", async () => {
  const { backend, page, post, button } = await shopWith([])
  const leadership = await createElection({ name: 'shop', backend }).campaign()
  const { token } = leadership
  const start = { tick: Date.now(), replica: 'a', token: String(token), startedAt: Date.now() }
  const to = JSON.stringify(withStart(emptyRecord('shop'), start))
  await backend.memo?.write('shop', { from: null, to, token }, { signal: new AbortController().signal })
  expect(await page()).not.toMatch(/Hand over|Resign|standby takes over/)
  expect(await (await post(await button('Cancel run: shop'))).text()).toBe(
    "The run of 'shop' was asked to stop.",
  )
  await expect.poll(() => leadership.isValid()).toBe(false)
})

test("every address on the page keeps the application's parameters", async () => {
  const { page } = await shopWith([
    failed('report'),
    ...Array.from({ length: 30 }, (_, n) => fine(`sync-${n}`)),
  ])
  for (const query of ['env=staging', 'env=staging&q=rep&name=shop&job=report']) {
    const addresses = [...(await page(query)).matchAll(/ (?:href|src|data-stale)="(.*?)"/g)]
    expect(addresses.length).toBeGreaterThan(4)
    for (const [, address = ''] of addresses) expect(decoded(address)).toMatch(/^\?env=staging(&|$)/)
  }
  expect(await page('env=staging')).toContain('<input type="hidden" name="env" value="staging">')
  expect(decoded(await page('q=rep&name=shop&job=report'))).toContain('<a href="?q=rep">All jobs</a>')
})

test("a job's page has its schedule, and its ticks in its zone", async () => {
  const { backend, page } = await shopWith([])
  const jobs = createJobs({ name: 'shop', backend, timezone: 'Pacific/Auckland', logger: false })
  onTestFinished(jobs.close)
  jobs.cron('report', '0 30 0 1 1 * 2999', () => undefined)
  jobs.every('sync', 45 * 60_000, () => undefined)
  await expect
    .poll(async () => (await readStatus({ backend, name: 'shop' })).ok && jobs.last('report'))
    .toBeTruthy()
  await jobs.trigger('sync', { wait: true })
  const text = async (job: string) => (await page(`name=shop&job=${job}`)).replaceAll(/(<[^>]*>)+/g, '|')
  expect(await text('report')).toContain('|Schedule|0 30 0 1 1 * 2999|Time zone|Pacific/Auckland|')
  expect(await text('report')).toContain('|2999-01-01 00:30:00 Pacific/Auckland|')
  expect(await text('sync')).toMatch(/\|every 45m\|.* Pacific\/Auckland\|triggered\|/)
})

describe('finding things', () => {
  const many = Array.from({ length: 250 }, (_, at) => fine(`sync-${String(at).padStart(3, '0')}`))

  test('the filter narrows the tables, and leaves the verdict with its problems', async () => {
    const { backend, page } = await shopWith([...many, failed('report')])
    await createElection({ name: 'shop', backend, candidate: { id: 'mailer' } }).campaign()
    const verdictIn = (html: string) => /<section data-key="verdict".*?<\/section>/s.exec(html)?.[0]
    const verdict = verdictIn(await page())
    expect(verdict).toContain('SMTP timeout')
    for (const [q, rows] of Object.entries({
      'SYNC+249': ['sync-249'],
      smtp: ['report'],
      mailer: ['shop'],
      none: [],
    })) {
      const html = await page(`q=${q}`)
      expect([rowsIn(html), verdictIn(html)]).toEqual([rows, verdict])
    }
    expect(titleOf(await page('name=shop&job=sync-001'))).toBe('1 problem: report failed')
  })

  test('a job whose whole name was typed comes first', async () => {
    const { page } = await shopWith([fine('tenant-1'), failed('tenant-10')])
    expect(rowsIn(await page('q=tenant-1'))).toEqual(['tenant-1', 'tenant-10'])
  })

  test('every job is on some page, and a page that does not exist is the nearest one', async () => {
    const { page } = await shopWith(many)
    const pages = await Promise.all(Array.from({ length: 13 }, (_, at) => page(`jobs=${at + 1}`)))
    expect(pages.flatMap(rowsIn)).toEqual(many.map(({ job }) => job))
    expect(await page('jobs=99')).toContain('Page 13 of 13')
    expect(await page('jobs=-1')).toContain('Page 1 of 13')
  })

  test('equal errors are described once, and the list of different ones has an end', async () => {
    const equal = await shopWith(many.map(({ job }) => failed(job)))
    expect((await equal.page()).match(/<li .*?<\/li>/g)).toEqual([
      expect.stringContaining('The same goes for 249 more jobs'),
    ])
    const different = await shopWith(many.map(({ job }) => failed(job, job)))
    expect(await different.page()).toContain('The tables show the other 225.')
  })

  test('a job has a page with its runs, and the whole of its latest error', async () => {
    const error = `${'no answer, '.repeat(20)}so it gave up`
    const { page } = await shopWith([
      { ...failed('report', error), runs: '.xx' },
      { ...failed('mail'), runs: 'xx' },
    ])
    const runs = (await page('name=shop&job=report')).match(/<tr data-key.*?<\/tr>/g)
    // The history has only the beginning of the older error, which may have differed after that.
    expect(runs).toEqual([error, '…', 'succeeded'].map((text) => expect.stringContaining(text)))
    expect(await page('name=shop&job=mail')).toContain('the same error')
    expect(await page('name=shop&job=other')).toContain('No such job')
  })
})

describe('the store', () => {
  function spyOnReads(backend: Backend) {
    vi.useFakeTimers({ toFake: ['performance', 'Date'] })
    onTestFinished(() => void vi.useRealTimers())
    return vi.spyOn(backend.memo!, 'read')
  }

  test('is read as often for ten viewers as for one', async () => {
    const { backend, page } = await shopWith([fine('sync')])
    const read = spyOnReads(backend)
    const readsFor = async (viewers: number): Promise<number> => {
      read.mockClear()
      for (let poll = 0; poll < 10 * viewers; poll++) {
        await page()
        vi.advanceTimersByTime(2000 / viewers)
      }
      return read.mock.calls.length
    }
    expect(await readsFor(10)).toBe(await readsFor(1))
    expect(read).toHaveBeenCalled()
  })

  test('that fails turns the page red, and a button says that it is safe to repeat', async () => {
    const { backend, page, post, button, log } = await shopWith([fine('sync')])
    const read = spyOnReads(backend)
    const query = await button('Run now: sync')
    read.mockRejectedValue(new MandateError('BACKEND_UNAVAILABLE', 'ECONNREFUSED', {}))
    vi.advanceTimersByTime(2000)
    expect(titleOf(await page())).toMatch(/^\d problems?: cannot read the store/)
    expect(await page('name=shop&job=sync')).toContain('ECONNREFUSED')
    expect((await post(query)).status).toBe(503)
    expect(log).toEqual([expect.stringMatching(/^warn: .*safe to repeat: .*ECONNREFUSED/)])
    expect(await readStatus({ backend, name: 'shop' })).toMatchObject({
      ok: false,
      problems: [{ kind: 'backend' }],
    })
  })
})

test('readStatus() has the problems, and is ok once they are repaired', async () => {
  const { backend, post, button } = await shopWith([failed('report')])
  const { ok, problems } = await readStatus({ backend, name: 'shop' })
  expect([ok, problems]).toEqual([
    false,
    [
      {
        kind: 'job',
        headline: 'report failed',
        description: expect.stringContaining('SMTP timeout'),
        advice: expect.any(String),
        command: 'mandate job retry shop report',
        alternative: { advice: expect.any(String), command: 'mandate job dismiss shop report' },
      },
    ],
  ])
  await post(await button('Dismiss: report'))
  expect(await readStatus({ backend, name: 'shop' })).toMatchObject({ ok: true, problems: [] })
  expect(await readStatus({ backend, name: 'shpo' })).toMatchObject({ ok: false })
})

test.each([
  ['backend', { backend: 'postgres://db/shop' }],
  ['name', {}],
  ['prefix', { name: 'shop', prefix: '/admin' }],
  ['logger', { name: 'shop', logger: 'info' }],
])('a mistake in the option %s is refused at once', async (option, given) => {
  const options = { backend: memory(), ...given } as never
  expect(() => createDashboard(options)).toThrow(refusalOf(option))
  await expect(readStatus(options)).rejects.toThrow(refusalOf(option))
})

/** A run of `mandate run shop --once-per`, whose leader has this metadata. */
async function runningCommand(backend: Backend, metadata = {}, runsForMs = 5 * HOUR_MS) {
  const candidate = { id: 'db-1', metadata }
  const { token } = await createElection({ name: 'shop', backend, candidate }).campaign()
  const startedAt = Date.now() - runsForMs
  const start = { tick: startedAt, replica: 'db-1', token: String(token), startedAt }
  const to = JSON.stringify(withStart(emptyRecord('shop'), start))
  await backend.memo?.write('shop', { from: null, to, token }, { signal: new AbortController().signal })
}

test("a crontab's stuck command has one row and one problem, and forcing it is said to kill it", async () => {
  const { backend, page } = await shopWith([])
  await runningCommand(backend, encodeStuckWork({ since: Date.now(), canForce: true, isCommand: true }))
  const html = await page()
  expect([titleOf(html), rowsIn(html)]).toEqual(['1 problem: shop has work that does not stop', ['shop']])
  expect(html).toMatch(/kills the command with SIGKILL.*data-question="The command on db-1 is killed/)
  expect(html).not.toMatch(/Cancel run|keeps running|still runs/)
})

test.each([
  [true, 'mandate resign shop'],
  [false, 'If it is stuck, '],
])(
  "the page of a crontab's stuck command has advice for a reader (canForce: %s)",
  async (canForce, advice) => {
    const { backend, page } = await shopWith([])
    await runningCommand(backend, encodeStuckWork({ since: Date.now(), canForce, isCommand: true }))
    expect(await page('name=shop&job=shop', { user: 'bob', may: 'read' })).toContain(advice)
  },
)

test("a crontab's running command is counted once", async () => {
  const { backend, page } = await shopWith([])
  await runningCommand(backend, {}, 1000)
  expect(titleOf(await page())).toBe('All fine: 1 job')
})

test('the filter leaves out the tables in which it finds nothing, and says so once if that is all of them', async () => {
  const { page } = await busyShop()
  const partsFor = async (filter: string) =>
    (await page(`q=${filter}`)).match(/(?<=<h2 id=")\w+(?=">\w)|Nothing matches/g)
  expect(await partsFor('')).toEqual(['jobs', 'elections'])
  expect(await partsFor('mail')).toEqual(['jobs'])
  expect(await partsFor('absent')).toEqual(['Nothing matches'])
})

describe('while the store cannot be read', () => {
  async function withOutage() {
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => void vi.useRealTimers())
    const shop = await shopWith([fine('report')])
    const begin = async (): Promise<void> => {
      await shop.backend.close()
      vi.advanceTimersByTime(20_000)
    }
    return { ...shop, begin }
  }

  test('the page keeps what it has last read, and says so', async () => {
    const { page, begin } = await withOutage()
    await page()
    await begin()
    const html = await page()
    expect([titleOf(html), rowsIn(html)]).toEqual(['1 problem: cannot read the store', ['report']])
    expect(html).toMatch(/class="last-known".*What cannot be read is shown as it was/s)
    expect(await page('name=shop&job=report')).toContain('Recent runs')
  })

  test('a page that has never read it denies no job', async () => {
    const { page, begin } = await withOutage()
    await begin()
    expect(await page('name=shop&job=report')).toContain('Nothing is known about this job')
  })
})

test('a paused job whose run is under way is shown as running', async () => {
  const { page, post, button } = await shopWith([{ ...fine('export'), runs: '>' }])
  await post(await button('Pause: export'))
  expect(await page()).toContain('<span class="badge busy">running, paused</span>')
})
