/** `/ui` in a real browser, as an operator uses it. */
import { writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { raft } from '../../src/backends/raft.ts'
import { freePorts } from '../../src/system/free-ports.ts'
import { createElection } from '../../src/index.ts'
import { Cluster, peerIds } from '../cli/cluster.ts'
import { Stage, until } from '../cli/processes.ts'
import { HOUR_MS, storePastJobs } from '../support/past-jobs.ts'
import { startNginx } from './nginx.ts'
import { listen } from './shop.ts'
import { launchBrowser, problemsOf } from '../playground/browser.ts'

const stage = new Stage()
let browser: Browser

beforeAll(async () => {
  browser = await launchBrowser()
})
afterAll(async () => {
  await browser?.close()
  await stage.close()
})

test('the page follows a new leader of the cluster without a reload', async () => {
  const cluster = await Cluster.plan(stage)
  const peers = peerIds.map((id) => ({ id, process: cluster.peer(id, '--http', '127.0.0.1:0', '--json') }))
  await until(
    () => peers.every(({ process }) => process.stdout.includes('\n')),
    'three peers',
    () => peers.map(({ process }) => process.stderr).join('\n'),
  )
  const urlOf = (at: number): string => {
    const { url } = JSON.parse(peers[at]?.process.stdout ?? '') as { readonly url: string }
    return url
  }
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(`${urlOf(0)}/ui`)
  const leader = page.getByRole('row', { name: /keeps the log/ })
  const killed = await leader.getAttribute('data-key')
  const survivor = peers.findIndex(({ id }) => id !== killed)
  const url = urlOf(survivor)
  const problems = problemsOf(page, url)
  await page.goto(`${url}/ui`)
  await leader.waitFor()
  peers.find(({ id }) => id === killed)?.process.kill('SIGKILL')
  await leader.and(page.locator(`:not([data-key="${killed}"])`)).waitFor()
  await page.getByRole('row', { name: new RegExp(`^${killed} .*silent`) }).waitFor()
  expect(problems).toEqual([])
})

/** An observer without a name on a store of its own, and a page for it. */
async function observed(name: string, ...flags: string[]) {
  const address = `127.0.0.1:${(await freePorts(1))[0]}`
  const store = `raft://a@${address}`
  const peer = stage.start(['peer', '--self', 'a', '--data', name, '--backend', store])
  await until(
    () => peer.stdout.includes('ready'),
    'the peer',
    () => peer.stderr,
  )
  const backend = raft({ peers: { a: address }, onBackgroundFailure: () => undefined })
  onTestFinished(() => backend.close())
  const serve = stage.start([
    'serve',
    '--observe',
    '--backend',
    store,
    '--http',
    '127.0.0.1:0',
    '--json',
    ...flags,
  ])
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const { url } = JSON.parse(serve.stdout) as { readonly url: string }
  const page = await browser.newPage({ permissions: ['clipboard-read'] })
  onTestFinished(() => page.close())
  page.setDefaultTimeout(60_000)
  return { backend, store, peer, serve, url, page }
}

async function signIn(page: Page, token: string): Promise<void> {
  await page.getByLabel(/token/).fill(token)
  await page.keyboard.press('Enter')
}

test('only the operator has buttons, the log names the requests, and a replaced token ends the page', async () => {
  const [reader, operator] = ['the-token-of-a-reader', 'the-token-of-the-operator']
  for (const token of [reader, operator]) writeFileSync(join(stage.folder, token), token)
  const flags = ['--http-token-file', reader, '--http-operator-token-file', operator]
  const { backend, serve, url, page } = await observed('tokens', ...flags)
  const lead = (name: string) =>
    createElection({ name, backend, leaseMs: 30_000, candidate: { id: 'web-1' } }).campaign()
  const [billing, mailer] = [await lead('billing'), await lead('mailer')]
  await storePastJobs(backend, 'shop', [{ job: 'sync', runs: '.', agoMs: HOUR_MS }])
  await page.goto(url)
  for (const wrong of ['not the token', '“quoted”', 'with a \u0001 control character']) {
    await page.reload()
    await signIn(page, wrong)
    await page.locator('form').getByText('This is not the token').waitFor()
  }
  await signIn(page, reader)
  await page.getByRole('row', { name: /^mailer led web-1/ }).waitFor()
  expect(await page.getByRole('button').allInnerTexts()).toEqual(['Sign out'])
  const pause = (headers: Record<string, string>) =>
    fetch(`${url}/ui?action=pause&name=shop&job=sync&last-act=0`, {
      method: 'POST',
      headers: { 'x-requested-with': 'x', ...headers },
    })
  const refused = await Promise.all([
    pause({}),
    pause({ authorization: `Bearer ${reader}` }),
    pause({ authorization: `Bearer ${operator}`, origin: 'http://other.example' }),
  ])
  expect(refused.map(({ status }) => status)).toEqual([401, 403, 403])
  await page.getByRole('button', { name: 'Sign out' }).click()

  await signIn(page, operator)
  const handOver = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Resign: mailer' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Resign' }).click()
  }
  // This is how a request is refused over plain HTTP, behind a proxy that changes its Host header.
  const refusal = { status: 403, contentType: 'application/json', body: await refused[2].text() }
  await page.route(/action=hand-over/, (route) => route.fulfill(refusal), { times: 1 })
  await handOver()
  await page.getByRole('status').filter({ hasText: 'a proxy has changed its Host header' }).waitFor()
  await handOver()
  await page.getByRole('row', { name: /^mailer led web-1/ }).waitFor({ state: 'detached' })
  await page.getByRole('link', { name: 'sync' }).click()
  await page.getByRole('heading', { name: /^Recent runs/ }).waitFor()
  await page.getByRole('button', { name: 'Pause: sync' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Pause' }).click()
  await page.getByRole('button', { name: 'Resume: sync' }).waitFor()
  expect(serve.stderr).toContain("the operator at 127.0.0.1 asked to pause job 'sync' of 'shop'")
  expect([billing.isValid(), mailer.isValid()]).toEqual([true, false])

  // The token outlasts a reload, even if the script's first request is lost.
  await page.route(
    (address) => address.searchParams.has('job'),
    (route) => (route.request().resourceType() === 'xhr' ? route.abort() : route.fallback()),
  )
  await page.reload()
  await page.getByText('The page keeps trying').waitFor()
  await page.unrouteAll()
  await page.getByRole('button', { name: 'Resume: sync' }).waitFor()
  await page.waitForResponse((response) => response.request().resourceType() === 'xhr')

  writeFileSync(join(stage.folder, operator), 'the-next-token-of-the-operator')
  await page.getByText('Your token has been replaced').waitFor()
})

test('a page that is opened while the store hangs does not begin with the last verdict', async () => {
  const { peer, url, page } = await observed('outage')
  await page.goto(`${url}/ui`)
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
  await page.goto('about:blank')
  peer.kill('SIGSTOP')
  onTestFinished(() => void peer.kill('SIGCONT'))
  await expect
    .poll(async () => (await fetch(`${url}/ui`)).text(), { timeout: 60_000 })
    .not.toContain('All fine')
  await page.goto(`${url}/ui`)
  expect(await page.innerText('h1')).toMatch(/last read \d+ s ago|no peer answers/)
  await page.getByRole('heading', { name: /no peer answers/ }).waitFor()
})

test('a selection survives a change of the verdict, and every problem has a command that works as copied', async () => {
  const { backend, store, url, page } = await observed('commands')
  const id = 'checkout-service-7d9f8c6b54-x2k9p'
  await createElection({ name: 'billing', backend, leaseMs: 30_000, candidate: { id } }).campaign()
  await page.goto(`${url}/ui`)
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
  const storeName = store.replace('://a@', ' ')
  const isWhole = `[...document.querySelectorAll('.label')].every((one) => one.scrollWidth <= one.clientWidth)`
  expect(await page.evaluate(isWhole)).toBe(true)
  await page.getByText(storeName).selectText()

  const names = ['a', 'b', 'c', 'd', 'e', 'f', 'two  spaces']
  const failed = names.map((job) => ({
    job,
    runs: '.x',
    agoMs: HOUR_MS,
    error: `first line\nsecond line of ${job}`,
  }))
  await storePastJobs(backend, 'shop', failed)
  await page.getByRole('heading', { name: /^7 problems/ }).waitFor()
  expect(await page.evaluate('String(getSelection())')).toBe(storeName)
  expect(await page.innerText('.verdict')).toContain('first line\nsecond line')

  await page.getByText('and 1 more').press('Enter')
  await page.getByRole('button', { name: /^Copy mandate job dismiss shop 'two/ }).press('Enter')
  expect(await page.evaluate('navigator.clipboard.readText()')).toBe(
    `mandate job dismiss shop 'two  spaces' --backend ${store}`,
  )
  await storePastJobs(backend, 'blog', failed.slice(0, 1))
  await page.getByRole('heading', { name: /^8 problems/ }).waitFor()
  expect(await page.title()).toContain('a of blog failed')
  expect(await page.locator('details[open] li').count()).toBe(2)
  expect(await page.locator(':focus').getAttribute('aria-label')).toMatch(
    /^Copy mandate job dismiss shop 'two/,
  )
})

test("a crontab's run that an operator has cancelled is called so", async () => {
  const { store, url, page } = await observed('cancelled')
  const flags = ['--backend', store, '--lease', '30s']
  const run = stage.start([
    'run',
    'backup',
    ...flags,
    '--once-per',
    '1h',
    '--shell',
    '--',
    'echo; exec sleep 600',
  ])
  await until(
    () => run.stdout !== '',
    'the command',
    () => run.stderr,
  )
  await stage.finish(['resign', 'backup', '--backend', store])
  await page.goto(`${url}/ui`)
  await page.getByRole('heading', { name: '1 problem backup was cancelled' }).waitFor()
  await page.getByRole('row', { name: /^backup .*an operator cancelled it/ }).waitFor()
})

test("a page with a token outlasts a proxy's redirect to its error page", async () => {
  const token = 'the-token-behind-a-proxy'
  writeFileSync(join(stage.folder, token), token)
  const { url, page } = await observed('redirect', '--http-token-file', token)
  let isDown = false
  const proxy = await listen((incoming, response) => {
    const { url: path = '', headers } = incoming
    if (path === '/error') response.setHeader('content-type', 'text/html').end('Back soon')
    else if (isDown) response.writeHead(302, { location: '/error' }).end()
    else
      get(url + path, { headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
      ).on('error', () => response.destroy())
  })
  await page.goto(`${proxy}/ui`)
  await signIn(page, token)
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
  isDown = true
  await page.getByRole('heading', { name: /^No answer .*redirect/ }).waitFor()
  await page.getByRole('button', { name: 'Reload the page' }).waitFor()
  isDown = false
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
  expect(await page.getByRole('button').allInnerTexts()).toEqual(['Sign out'])
})

test("a proxy's own page is no answer, although its status is 200", async () => {
  const { url, page } = await observed('proxy')
  const nginx = await startNginx(join(stage.folder, 'nginx'), url)
  onTestFinished(nginx.stop)
  await page.goto(`${nginx.url}/ui`)
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
  nginx.setMaintenance(true)
  await page.getByRole('heading', { name: /^No answer/ }).waitFor()
  for (let polls = 0; polls < 3; polls++) {
    const response = await page.waitForResponse(`${nginx.url}/ui`)
    expect([response.status(), await response.text()]).toEqual([200, expect.stringContaining('Back soon')])
    expect(await page.innerText('h1')).toMatch(/^No answer/)
  }
  expect(await page.title()).toBe('No answer from Mandate')
  nginx.setMaintenance(false)
  await page.getByRole('heading', { name: /^All fine/ }).waitFor()
})
