/** `/ui` after a bad night, in a real browser. */
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { local } from '../../src/backends/local.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import { Stage, until } from '../cli/processes.ts'
import { HOUR_MS, MINUTE_MS, storePastJobs } from '../support/past-jobs.ts'
import { launchBrowser, problemsOf } from '../playground/browser.ts'
import { expectTidy } from './tidy.ts'

const stage = new Stage()
let browser: Browser

beforeAll(async () => {
  browser = await launchBrowser()
})
afterAll(async () => {
  await browser?.close()
  await stage.close()
})

function backendOf(folder: string) {
  const backend = local({
    folder: join(stage.folder, folder),
    leaseMs: 60_000,
    onBackgroundFailure: () => undefined,
  })
  onTestFinished(() => backend.close())
  return backend
}

async function openDashboard(folder: string) {
  const env = { MANDATE_BACKEND: `local://${join(stage.folder, folder)}` }
  const serve = stage.start(['serve', 'shop', '--observe', '--http', '127.0.0.1:0', '--json'], env)
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const { url } = JSON.parse(serve.stdout) as { readonly url: string }
  const page = await browser.newPage()
  onTestFinished(() => page.close())
  page.setDefaultTimeout(60_000)
  const errors = problemsOf(page, url)
  await page.goto(`${url}/ui`)
  return { page, errors, serve }
}

const titleOf = (page: Page) => expect.poll(() => page.title(), { timeout: 60_000 })

test('the page names a failed job, a hung job and a failing key, each with its command', async () => {
  const backend = backendOf('night')
  await storePastJobs(backend, 'shop', [
    { job: 'report', runs: '.........x', agoMs: 5 * HOUR_MS, error: 'connect ETIMEDOUT smtp.internal:587' },
    { job: 'export', runs: '..........>', agoMs: 47 * MINUTE_MS, durationMs: 95_000 },
    { job: 'cleanup', runs: '..........', agoMs: 12 * MINUTE_MS, periodMs: HOUR_MS, durationMs: 800 },
    { job: 'exchange-rates', runs: '...x......>', agoMs: 2000, periodMs: 10 * MINUTE_MS },
    { job: 'newsletter', runs: '....', agoMs: 70 * HOUR_MS, periodMs: 168 * HOUR_MS, durationMs: 410_000 },
  ])
  const jobs = createJobs({ name: 'shop', backend })
  await jobs.pause('newsletter')
  for (const id of ['web-1', 'web-2', 'web-3']) {
    const spread = createSpread({ name: 'shop', backend, candidate: { id }, settleMs: 0 })
    spread.setKeys(['acme', ...Array.from({ length: 59 }, (_, n) => `tenant-${n}`)])
    void spread.lead((key) => (key === 'acme' ? Promise.reject(new Error('401 token revoked')) : undefined))
  }
  const { page, errors, serve } = await openDashboard('night')
  await titleOf(page).toBe('3 problems: export hangs, report failed, shop has 1 failing key')
  expect(await page.locator('.verdict .command code').allInnerTexts()).toEqual([
    'mandate job cancel shop export',
    'mandate job retry shop report',
    'mandate job dismiss shop report',
    'mandate status shop --check',
  ])
  expect(await page.locator('.badge.bad').allInnerTexts()).toEqual(['hung', 'failed', '1 failing'])
  expect(await page.innerText('main')).not.toMatch(/vacant|\.job|\.spread/)
  const report = page.getByRole('row', { name: /^report/ })
  expect(await report.locator('.strip i').count()).toBe(10)
  expect(await report.locator('.strip i').last().getAttribute('title')).toMatch(/^failed .*ETIMEDOUT/)
  await expectTidy(page, 'night')

  // A tooltip stays open only if the updates keep its element.
  const time = await report.getByText('5 h ago').elementHandle()
  const ticking = page.getByRole('row', { name: /^exchange-rates/ })
  await expect.poll(() => ticking.innerText(), { timeout: 60_000 }).not.toBe(await ticking.innerText())
  expect([await time?.isVisible(), await time?.getAttribute('title')]).toEqual([
    true,
    expect.stringContaining(' UTC'),
  ])
  expect(errors).toEqual([])

  serve.kill('SIGSTOP')
  await titleOf(page).toBe('No answer from Mandate')
  expect(await page.innerText('h1')).toMatch(/^No answer\sThis page is \d+ s old/)
})

test('with 1,000 jobs the failed one comes first, and the page turns green once it has succeeded', async () => {
  const backend = backendOf('many')
  const fine = Array.from({ length: 999 }, (_, n) => `sync the invoices of the customer with the number ${n}`)
  await storePastJobs(backend, 'shop', [
    ...fine.map((job) => ({ job, runs: '..........', agoMs: HOUR_MS })),
    {
      job: 'zones',
      runs: '..x',
      agoMs: HOUR_MS,
      error: `cannot fetch https://example.com/${'0'.repeat(400)}`,
    },
  ])
  const { page } = await openDashboard('many')
  await titleOf(page).toBe('1 problem: zones failed')
  expect(await page.locator('tbody tr').first().innerText()).toMatch(/^zones/)
  await page.getByText('Page 1 of 50').waitFor()
  await expectTidy(page, 'many')
  await createJobs({ name: 'shop', backend }).run('zones', Date.now(), () => undefined)
  await titleOf(page).toBe('All fine: 1,000 jobs')
})
