/** `/ui` of three peers, in a real browser, while the leader of their cluster is killed. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Cluster, peerIds } from '../cli/cluster.ts'
import { Stage, until } from '../cli/processes.ts'
import { launchBrowser, problemsOf } from './browser.ts'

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
  const leader = page.getByRole('img', { name: /keeps the log/ })
  const killed = await leader.getAttribute('data-peer')
  const survivor = peers.findIndex(({ id }) => id !== killed)
  const url = urlOf(survivor)
  const problems = problemsOf(page, url)
  await page.goto(`${url}/ui`)
  await leader.waitFor()
  peers.find(({ id }) => id === killed)?.process.kill('SIGKILL')
  await page.getByRole('img', { name: `${killed}: silent` }).waitFor()
  await page.locator(`[data-peer]:not([data-peer="${killed}"])[aria-label*="keeps the log"]`).waitFor()
  await page.getByRole('row', { name: new RegExp(`^${killed} .*silent`) }).waitFor()
  expect(problems).toEqual([])
})

test('an operator signs in with the token, and the leader that is asked to resign does so', async () => {
  const token = '0123456789abcdef0123456789abcdef'
  const file = join(stage.folder, 'operator-token')
  writeFileSync(file, token)
  const env = { MANDATE_BACKEND: 'memory://', MANDATE_HTTP_OPERATOR_TOKEN_FILE: file }
  const serve = stage.start(['serve', 'billing', '--id', 'web-1', '--http', '127.0.0.1:0', '--json'], env)
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const { url } = JSON.parse(serve.stdout) as { readonly url: string }
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  page.on('dialog', (dialog) => void dialog.accept())
  await page.goto(`${url}/ui`)
  const field = page.getByLabel(/token/)
  for (const wrong of ['not the token', '“quoted”']) {
    await page.reload()
    await field.fill(wrong)
    await field.press('Enter')
    await page.getByRole('alert').getByText('This is not the token').waitFor()
  }
  await field.fill(token)
  await field.press('Enter')
  await page.getByRole('button', { name: 'Ask web-1 to resign' }).click()
  await page
    .getByRole('status')
    .getByText(/^web-1 \(token \d+\) resigned/)
    .waitFor()
  await page.reload()
  await page
    .getByRole('row', { name: /^billing led web-1/ })
    .first()
    .waitFor()
})
