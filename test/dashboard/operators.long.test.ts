/** Two operators, a bad link and a store that slows down, in a real browser. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { expect, test, vi } from 'vitest'
import { lockElectionName } from '../../src/lock-contract/stored-names.ts'
import { dashboardPage } from '../../src/dashboard/page/page.ts'
import { createElection } from '../../src/index.ts'
import { electionReport, overviewOf } from '../support/findings.ts'
import {
  buttonIn,
  confirm,
  listen,
  noticeOf,
  OPERATOR,
  setHidden,
  skip,
  startShop,
  titleOf,
  useBrowser,
} from './shop.ts'
import { expectTidy } from './tidy.ts'

const open = useBrowser()

async function shopWithPage(...failing: string[]) {
  const shop = await startShop(...failing)
  const url = await listen((request, response) => void shop.dashboard.node(request, response, OPERATOR))
  return { ...shop, url, page: await open(url) }
}

const answer = (page: Page) => page.locator('#confirm').click()

test("a question that was left open does not undo a colleague's decision", async () => {
  const { page: ada, url, jobs, isPaused } = await shopWithPage('report')
  const bob = await open(url)
  await buttonIn(bob, 'Retry: report').click()
  await buttonIn(ada, 'Dismiss: report').click()
  await noticeOf(ada).toBe("The failure of 'report' was dismissed.")
  await answer(bob)
  await noticeOf(bob).toBe(
    "Nothing was changed for 'report', because another operator has dismissed its failure since.",
  )
  expect(await jobs.last('report')).toMatchObject({ attempt: 1 })

  await confirm(ada, 'Pause: sync')
  await buttonIn(bob, 'Resume: sync').click()
  await confirm(ada, 'Resume: sync')
  await confirm(ada, 'Pause: sync')
  await buttonIn(ada, 'Resume: sync').waitFor()
  await answer(bob)
  await noticeOf(bob).toContain('another operator has paused the job since')
  expect(await isPaused()).toBe(true)
})

test('pressing again after a lost answer starts no second run, although the page has shown the first', async () => {
  const { page, runs } = await shopWithPage()
  await page.route(/action=trigger/, async (route) => (await route.fetch(), route.abort()), { times: 1 })
  await confirm(page, 'Run now: sync')
  await noticeOf(page).toContain('“Run now: sync” has had no answer')
  await page.getByRole('img', { name: '2 of 2 succeeded' }).waitFor()
  await confirm(page, 'Run now: sync')
  await noticeOf(page).toMatch(/^A new run of 'sync' was requested. That was your earlier request/)
  expect(runs).toHaveLength(2)
  await confirm(page, 'Run now: sync')
  await page.getByRole('img', { name: '3 of 3 succeeded' }).waitFor()
})

test('a request whose answer was lost is not repeated after another button, or much later', async () => {
  const { page, isPaused } = await shopWithPage()
  const loseAnswerOf = async (name: string): Promise<void> => {
    await page.route(/action=/, async (route) => (await route.fetch(), route.abort()), { times: 1 })
    await confirm(page, name)
    await noticeOf(page).toContain(`“${name}” has had no answer`)
  }
  await loseAnswerOf('Pause: sync')
  await confirm(page, 'Resume: sync')
  await confirm(page, 'Pause: sync')
  await expect.poll(isPaused).toBe(true)

  await loseAnswerOf('Run now: sync')
  await page.getByRole('img', { name: '2 of 2 succeeded' }).waitFor()
  await skip(page, 3_600_000)
  await confirm(page, 'Run now: sync')
  await page.getByRole('img', { name: '3 of 3 succeeded' }).waitFor()
})

test.each(['.verdict', 'table'])('no other job moves under a pointer in %s', async (list) => {
  const { page, jobs } = await shopWithPage('a', 'b', 'c')
  const dismiss = page.locator(list).getByRole('button', { name: 'Dismiss: a' })
  const { x, y } = (await dismiss.boundingBox())!
  const rowUnderPointer = `document.elementFromPoint(${x + 9}, ${y + 9}).closest('li, tr').dataset.key`
  const row = await page.evaluate(rowUnderPointer)
  await page.mouse.click(x + 9, y + 9)
  await titleOf(page).toBe('2 problems: b failed, c failed')
  expect(await page.evaluate(rowUnderPointer)).toBe(row)
  expect(await page.evaluate('document.activeElement.tagName')).not.toBe('BODY')
  await page.mouse.click(x + 9, y + 9)
  await page.keyboard.press('Escape')

  await page.mouse.move(0, 0)
  await page.locator('tbody tr').first().filter({ hasText: /^b/ }).waitFor()
  await page.locator('.gone').waitFor({ state: 'detached' })
  expect(await jobs.last('b')).not.toHaveProperty('dismissedAt')
})

test('new problems move neither the row under the pointer nor the verdict out of view', async () => {
  const { page, jobs } = await shopWithPage()
  const pause = buttonIn(page, 'Pause: sync')
  await pause.hover()
  const place = await pause.boundingBox()
  for (const job of ['x', 'y', 'z']) jobs.every(job, 3_600_000, () => Promise.reject(new Error(`no ${job}`)))
  await titleOf(page).toMatch(/^3 problems/)
  expect([await pause.boundingBox(), await page.evaluate('scrollY')]).toEqual([place, 0])
  await page.mouse.move(0, 0)
  await page.locator('.verdict:not([style])').waitFor()
})

test('stuck work gets a forced handover, which warns that it keeps running', async () => {
  const { page, backend } = await shopWithPage()
  const election = (id: string) =>
    createElection({ name: 'shop', backend, leaseMs: 6000, candidate: { id }, logger: false })
  const [stuck, finish] = [election('web-1'), Promise.withResolvers<void>()]
  stuck.lead(() => finish.promise).catch(() => undefined)
  await expect.poll(() => stuck.isLeader).toBe(true)
  const successor = election('web-2').campaign()
  await confirm(page, 'Resign: shop')
  await titleOf(page).toContain('shop has work that does not stop')
  expect(await page.getByRole('button', { name: /^(Hand over|Resign)/ }).count()).toBe(0)
  await confirm(page, 'Force handover: shop', 'The old work keeps running on web-1')
  await successor
  finish.resolve()
})

test('the page is never green on an old reading, although the store was slow before it stopped', async () => {
  const { page, backend } = await shopWithPage()
  await titleOf(page).toMatch(/^All fine/)
  const memo = backend.memo!
  const read = memo.read.bind(memo)
  // Each reading asks for the list of jobs once. The next one takes 4 s, and the one after that never ends.
  const beganAtMs: number[] = []
  vi.spyOn(memo, 'read').mockImplementation(async (election, options) => {
    if (election === 'shop.jobs')
      await (beganAtMs.push(Date.now()) === 1 ? sleep(4000) : new Promise(() => undefined))
    return read(election, options)
  })
  await expect.poll(() => beganAtMs.length).toBe(2)
  // The page judges its age when it is told that it is visible, so this does not depend on when its timers fire.
  await sleep(beganAtMs[0]! + 7000 - Date.now())
  await setHidden(page, false)
  expect(await page.locator('.verdict').getAttribute('class')).not.toContain('good')
})

test('a tab that returns from the background is neither green nor an outage until it has its answer', async () => {
  const { page } = await shopWithPage()
  await buttonIn(page, 'Pause: sync').waitFor()
  await setHidden(page, true)
  await titleOf(page).toMatch(/^No problems at/)
  expect(await page.locator('#icon').getAttribute('href')).toContain('asset=quiet')
  await page.waitForLoadState('networkidle')
  await page.evaluate(
    `document.addEventListener('visibilitychange', () => (window.first = document.title), { once: true })`,
  )
  await skip(page, 20_000)
  await setHidden(page, false)
  expect(await page.evaluate('window.first')).toBe('One moment: Mandate')
  await titleOf(page).toMatch(/^All fine/)
})

test('typing on a slow link sends one request at a time, and the verdict stays', async () => {
  const { page } = await shopWithPage('report')
  await buttonIn(page, 'Pause: sync').waitFor()
  const requests = { open: 0, most: 0 }
  await page.route(/\?q=/, async (route) => {
    requests.most = Math.max(requests.most, ++requests.open)
    await sleep(700)
    requests.open--
    await route.continue()
  })
  await page.getByRole('searchbox').pressSequentially('smtp timeout', { delay: 200 })
  await page.locator('td a[href*="q=smtp+timeout"]').waitFor()
  expect([requests.most, await page.title()]).toEqual([1, '1 problem: report failed'])
})

test('the button of a lock stays in view while replicas with long names wait for it', async () => {
  const { dashboard } = await startShop()
  const pod = (suffix: string) => `payments-worker-7d9c6b5f84-${suffix}-3f9a1c`
  const metadata = { 'mandate.lock': 'refresh:customer-4711' }
  const lock = electionReport(lockElectionName('shop', 'a'), {
    leader: { id: pod('x2k9q'), token: '1799522635000001', scope: 's', rank: null, metadata },
    heldMs: 5000,
    waiting: ['b7m4z', 'q8w2n', 'h5t6v'].map((suffix) => ({ id: pod(suffix), priority: 0 })),
  })
  const actions = { covers: () => true, handover: 'to-any' } as const
  const view = { query: new URLSearchParams(), heading: 'ada', actions }
  const url = await listen((request, response) => {
    if (request.url?.includes('asset=')) return void dashboard.node(request, response, OPERATOR)
    const { body } = dashboardPage(overviewOf({ at: Date.now(), elections: [lock] }), view)
    response.setHeader('content-type', 'text/html').end(body)
  })
  const page = await open(url)
  await buttonIn(page, 'Take away: refresh:customer-4711').waitFor()
  await expectTidy(page, 'waiters')
})
