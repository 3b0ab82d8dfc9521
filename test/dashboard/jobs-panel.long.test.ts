/** The jobs on `/ui` and `/metrics` of an observer, with a real browser. */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { local } from '../../src/backends/local.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { Stage, until } from '../cli/processes.ts'
import { launchBrowser, problemsOf } from '../playground/browser.ts'

test("the panel follows a job without a reload, and its error's text stays text", async () => {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const folder = join(stage.folder, 'elections')
  const jobs = createJobs({ name: 'shop', backend: local({ folder }) })
  onTestFinished(jobs.close)
  await jobs.run('report', 1000, () => undefined)
  const env = { MANDATE_BACKEND: `local://${folder}` }
  const serve = stage.start(['serve', 'shop', '--observe', '--http', '127.0.0.1:0', '--json'], env)
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const { url } = JSON.parse(serve.stdout) as { readonly url: string }
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  const problems = problemsOf(page, url)
  await page.goto(`${url}/ui`)
  await page.getByRole('row', { name: /^report .*succeeded/ }).waitFor()

  const error = new Error('</table><h1 id="gateway">502 Bad Gateway</h1> &amp;')
  await expect(jobs.run('report', 2000, () => Promise.reject(error))).rejects.toBe(error)
  await page.getByRole('table').getByText(error.message, { exact: true }).waitFor()
  expect(await page.locator('#gateway').count()).toBe(0)
  expect(problems).toEqual([])
  const metrics = await (await fetch(`${url}/metrics`)).text()
  expect(metrics).toContain('mandate_job_outcomes_total{name="shop",job_name="report",outcome="failed"} 1')
})
