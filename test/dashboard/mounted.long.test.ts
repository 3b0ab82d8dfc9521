/** The dashboard in Express and Fastify behind one nginx, in a real browser. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { raft } from '../../src/backends/raft.ts'
import { freePorts } from '../../src/system/free-ports.ts'
import { createElection } from '../../src/index.ts'
import { createJobs, type JobRun } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import { Stage, until } from '../cli/processes.ts'
import { startReplicas } from '../examples/replicas.ts'
import { launchBrowser, problemsOf } from '../playground/browser.ts'
import { HOUR_MS, MINUTE_MS, storePastJobs } from '../support/past-jobs.ts'
import { startNginx } from './nginx.ts'
import { buttonIn, confirm, titleOf } from './shop.ts'
import { expectTidy } from './tidy.ts'

const YEAR_MS = 365 * 24 * HOUR_MS
/** Long enough for a busy machine. */
const LEASE_MS = 30_000
let browser: Browser

beforeAll(async () => {
  browser = await launchBrowser()
})
afterAll(() => browser?.close())

/** A store, two servers that mount its dashboard, and a balancer. */
async function deployment() {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const address = `127.0.0.1:${(await freePorts(1))[0]}`
  const STORE = `raft://a@${address}`
  const peer = stage.start(['peer', '--self', 'a', '--data', 'data', '--backend', STORE])
  stage.program = fileURLToPath(new URL('app.mjs', import.meta.url))
  const apps = ['express', 'fastify'].map((framework) => stage.start([framework], { MANDATE_BACKEND: STORE }))
  await until(
    () => [peer, ...apps].every(({ stdout }) => stdout.includes('\n')),
    'the store and the servers',
    () => [peer, ...apps].map(({ stderr }) => stderr).join('\n'),
  )
  const nginx = await startNginx(join(stage.folder, 'nginx'), ...apps.map(({ stdout }) => stdout.trim()))
  onTestFinished(nginx.stop)
  const backend = raft({ peers: { a: address }, onBackgroundFailure: () => undefined })
  onTestFinished(async () => {
    peer.kill('SIGCONT')
    await backend.close()
  })
  const url = `${nginx.url}/admin/mandate`
  const open = async (user = 'ada') => {
    const page = await browser.newPage({ deviceScaleFactor: process.env['SCREENSHOTS'] ? 2 : 1 })
    onTestFinished(() => page.close())
    page.setDefaultTimeout(60_000)
    const errors = problemsOf(page, url)
    await page.context().addCookies([{ name: 'user', value: user, url }])
    await page.goto(url)
    return { page, errors }
  }
  return { backend, peer, url, open, log: () => apps.map(({ stdout }) => stdout).join('') }
}

test('an operator repairs a night with the buttons, and the log says who did', async () => {
  const { backend, open, log } = await deployment()
  const jobs = createJobs({ name: 'shop', backend, leaseMs: LEASE_MS, logger: false })
  const attempts: string[] = []
  const every = (job: string, work: (run: JobRun) => unknown) =>
    jobs.every(job, YEAR_MS, (run) => (attempts.push(`${job} ${run.attempt}`), work(run)))
  every('report', ({ attempt }) => attempt > 1 || Promise.reject(new Error('SMTP timeout')))
  every('import', () => Promise.reject(new Error('no such file')))
  every(
    'export',
    ({ signal }) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
  )
  every('sync', () => undefined)
  const { page, errors } = await open()
  await titleOf(page).toBe('2 problems: import failed, report failed')

  await confirm(page, 'Retry: report', 'keeps its tick')
  await titleOf(page).toBe('1 problem: import failed')
  await buttonIn(page, 'Dismiss: import').dblclick()
  await titleOf(page).toMatch(/^All fine: 4 jobs/)
  await confirm(page, 'Run now: sync', 'a new tick')
  await page.getByRole('img', { name: '2 of 2 succeeded' }).waitFor()
  await confirm(page, 'Pause: sync')
  await titleOf(page).toContain('(1 paused)')
  await confirm(page, 'Resume: sync')
  await buttonIn(page, 'Pause: sync').waitFor()
  await confirm(page, 'Cancel run: export')
  await titleOf(page).toBe('1 problem: export failed')
  await page.locator('#notice:empty').waitFor({ state: 'attached' })

  expect(attempts.toSorted()).toEqual(['export 1', 'import 1', 'report 1', 'report 2', 'sync 1', 'sync 1'])
  const verbs = [...log().matchAll(/^'ada' asked to (\w+)/gm)].map(([, verb = '']) => verb)
  expect(verbs.toSorted()).toEqual(['cancel', 'dismiss', 'pause', 'resume', 'retry', 'trigger'])
  expect(errors).toEqual([])
})

test('a question that was left open, or thirty copies of a click, start nothing twice', async () => {
  const { backend, url, open } = await deployment()
  let runs = 0
  createJobs({ name: 'shop', backend, leaseMs: LEASE_MS, logger: false }).every(
    'sync',
    YEAR_MS,
    () => void runs++,
  )
  const { page } = await open()
  await page.getByRole('row', { name: /^sync succeeded/ }).waitFor()
  const query = await buttonIn(page, 'Run now: sync').getAttribute('data-key')
  await buttonIn(page, 'Run now: sync').click()
  const request = { method: 'POST', headers: { cookie: 'user=ada', 'x-requested-with': 'test' } }
  const answers = await Promise.all(Array.from({ length: 30 }, () => fetch(`${url}?${query}`, request)))
  expect(answers.filter(({ ok }) => ok)).toHaveLength(1)
  await page.locator('[aria-label="2 of 2 succeeded"]').waitFor()
  await page.locator('#confirm').click()
  await page.getByText('because another operator has asked for a new run since.').waitFor()
  expect(runs).toBe(2)
})

test('the keyboard is enough to find an election, and to hand it to a chosen standby', async () => {
  const { backend, open } = await deployment()
  await storePastJobs(
    backend,
    'shop',
    Array.from({ length: 45 }, (_, n) => ({ job: `sync-${n}`, runs: '.', agoMs: HOUR_MS })),
  )
  const campaign = (id: string) =>
    createElection({ name: 'billing', backend, leaseMs: LEASE_MS, candidate: { id } }).campaign()
  await campaign('web-1')
  const [, third] = ['web-2', 'web-3'].map(campaign).map((each) => each.catch(() => undefined))
  const { page, errors } = await open()
  await page.getByRole('link', { name: 'Next' }).focus()
  for (const number of [2, 3]) {
    await page.keyboard.press('Enter')
    await page.getByText(`Page ${number} of 3`).waitFor()
  }
  await page.getByRole('searchbox').pressSequentially('bill')
  await page.getByRole('heading', { name: /^Jobs/ }).waitFor({ state: 'detached' })
  await page.getByRole('row', { name: /^billing led web-1 .*web-\d, web-\d/ }).waitFor()
  // A question opens on its harmless answer.
  for (const key of ['Tab', 'Enter', 'Enter', 'Enter', 'Shift+Tab']) await page.keyboard.press(key)
  await page.keyboard.type('web-3')
  await expectTidy(page, 'question')
  await page.keyboard.press('Enter')
  await page.getByRole('row', { name: /^billing led web-3/ }).waitFor()
  expect((await third)?.isValid()).toBe(true)
  expect(errors).toEqual([])
})

test('on a slow link the page with 200 jobs keeps up, and it is not green once the link or the store stalls', async () => {
  const { backend, peer, open } = await deployment()
  await storePastJobs(
    backend,
    'shop',
    Array.from({ length: 200 }, (_, n) => ({ job: `sync-${n}`, runs: '..........', agoMs: HOUR_MS })),
  )
  const { page } = await open()
  const link = await page.context().newCDPSession(page)
  await link.send('Network.enable')
  const throttle = (bytesPerSecond: number) =>
    link.send('Network.emulateNetworkConditions', {
      offline: false,
      latency: 300,
      downloadThroughput: bytesPerSecond,
      uploadThroughput: 10_000,
    })
  await throttle(10_000)
  for (const _ of ['express', 'fastify']) {
    const poll = await page.waitForEvent('requestfinished', (request) => request.resourceType() === 'xhr')
    // The page asks every two seconds.
    expect((await poll.sizes()).responseBodySize).toBeLessThan(2 * 5000)
  }
  await titleOf(page).toMatch(/^All fine: 200 jobs/)
  await throttle(100)
  await titleOf(page).toBe('No answer from Mandate')
  await throttle(10_000)
  await titleOf(page).toMatch(/^All fine/)
  peer.kill('SIGSTOP')
  await titleOf(page).toMatch(/^One moment|no peer answers/)
})

test('a page that no script updates loses its colour, and one whose login has ended is taken away', async () => {
  const { url, open } = await deployment()
  const { page } = await open('bob')
  await titleOf(page).toMatch(/^All fine/)
  await page.context().clearCookies()
  await page.getByText('You may not see this page.').waitFor()
  await page.context().addCookies([{ name: 'user', value: 'bob', url }])
  await page.route(/asset=script/, (route) => route.abort())
  await page.goto(url)
  await expect
    .poll(() => page.evaluate("getComputedStyle(document.querySelector('.verdict')).filter"))
    .toBe('grayscale(1)')
})

/** The README has the picture `buttons-1280-light.png`, without the peers. */
test('the list and the page of a job fit a phone, and the way back keeps the filter', async () => {
  const { backend, open } = await deployment()
  const smtp = 'connect ETIMEDOUT smtp.internal:587'
  await storePastJobs(backend, 'shop', [
    { job: 'report', runs: '....x....x', agoMs: 5 * HOUR_MS, error: smtp },
    { job: 'reminders', runs: '.........x', agoMs: 5 * HOUR_MS, error: smtp, durationMs: 30_000 },
    { job: 'invoices', runs: '..........>', agoMs: 47 * MINUTE_MS, progress: [31_250, 48_000] },
    { job: 'cleanup', runs: '..........', agoMs: 12 * MINUTE_MS, periodMs: HOUR_MS, durationMs: 800 },
    { job: 'newsletter', runs: '....', agoMs: 70 * HOUR_MS, periodMs: 168 * HOUR_MS, durationMs: 410_000 },
  ])
  await createJobs({ name: 'shop', backend }).pause('newsletter')
  for (const id of ['web-1', 'web-2']) {
    createElection({ name: 'billing', backend, leaseMs: LEASE_MS, candidate: { id } })
      .campaign()
      .catch(() => undefined)
    const spread = createSpread({
      name: 'tenants',
      backend,
      candidate: { id },
      leaseMs: LEASE_MS,
      settleMs: 0,
    })
    spread.setKeys(Array.from({ length: 60 }, (_, n) => `tenant-${n}`))
    void spread.lead(() => undefined)
  }
  const { page, errors } = await open()
  await page.getByRole('row', { name: /^tenants running web-2/ }).waitFor()
  await titleOf(page).toBe('2 problems: reminders failed, report failed')
  expect(await page.getByRole('progressbar', { name: 'Progress of invoices' }).getAttribute('value')).toBe(
    '31250',
  )
  await expectTidy(page, 'buttons')
  await page.getByRole('searchbox').fill('smtp')
  await page.getByRole('heading', { name: /^Spreads/ }).waitFor({ state: 'detached' })
  await page.getByRole('table').getByRole('link', { name: 'report' }).click()
  await page.getByRole('heading', { name: 'Recent runs 10' }).waitFor()
  await expectTidy(page, 'job')
  await page.goBack()
  await page.getByRole('heading', { name: 'Jobs 2 of 5' }).waitFor()
  expect(await page.getByRole('searchbox').inputValue()).toBe('smtp')
  expect(errors).toEqual([])
})

test('the example asks for its login, retries the report, and exits although its page is open', async () => {
  const replicas = startReplicas('dashboard/main.js', 1, { PASSWORD: 'open sesame' })
  const url = (await replicas.printed(/^http:/)).lines().find((line) => line.startsWith('http:')) ?? ''
  expect((await fetch(url)).status).toBe(401)
  const page = await browser.newPage({ httpCredentials: { username: 'admin', password: 'open sesame' } })
  onTestFinished(() => page.close())
  page.setDefaultTimeout(60_000)
  await page.goto(url)
  await confirm(page, 'Retry: report')
  await titleOf(page).toBe('All fine: 2 jobs')
  await replicas.stop()
  expect(replicas.all[0]?.output).toContain("'admin' asked to retry job 'report' of 'shop'")
})
