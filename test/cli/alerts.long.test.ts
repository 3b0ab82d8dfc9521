/** The rules in deploy/prometheus/, evaluated by `promtool` on what real observers answer at `/metrics`. */
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { local } from '../../src/backends/local.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { createElection } from '../../src/index.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { createSpread } from '../../src/spread/index.ts'
import { peerTable } from '../integration/loopback.ts'
import { HOUR_MS, MINUTE_MS, storePastJobs } from '../support/past-jobs.ts'
import { Stage, until } from './processes.ts'

const deployed = (path: string): string => fileURLToPath(new URL(`../../deploy/${path}`, import.meta.url))
const promtool = (...args: string[]) => promisify(execFile)('promtool', args)
const patiently = { timeout: 60_000, interval: 1000 }

let stage: Stage
let backend: Backend
let backendUrl: string

beforeEach(() => {
  stage = new Stage()
  const folder = join(stage.folder, 'elections')
  backend = local({ folder, onBackgroundFailure: () => undefined })
  backendUrl = `local://${folder}`
})
afterEach(async () => {
  await backend.close()
  await stage.close()
})

/** Starts an observer, and returns the function that scrapes it and tells which alerts fire. */
async function observe(name: string, url = backendUrl): Promise<() => Promise<string[]>> {
  const serve = stage.start(['serve', name, '--observe', '--http', '127.0.0.1:0', '--json'], {
    MANDATE_BACKEND: url,
  })
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const address = (JSON.parse(serve.stdout) as { readonly url: string }).url
  return async () => alertsFor(await (await fetch(`${address}/metrics`)).text())
}

/** The alerts that fire if the metrics stay as they are for six minutes, each followed by the job that it names. */
async function alertsFor(metrics: string): Promise<string[]> {
  const series = [...metrics.matchAll(/^([a-z].*) (\S+)$/gm)]
    // A busy test machine is not what these tests are about.
    .filter(([line]) => !line.startsWith('mandate_event_loop'))
    .map(([, name, value]) => ({ series: name, values: `${value}+0x6` }))
  const none = { expr: 'ALERTS{alertstate="firing"}', eval_time: '6m', exp_samples: [] }
  const tests = [{ interval: '1m', input_series: series, promql_expr_test: [none] }]
  const file = join(stage.folder, 'rules-test.json')
  writeFileSync(file, JSON.stringify({ rule_files: [deployed('prometheus/alerts.yml')], tests }))
  try {
    await promtool('test', 'rules', file)
    return []
  } catch (error) {
    const { stdout = '', stderr = '' } = error as { stdout?: string; stderr?: string }
    const alerts = [...(stdout + stderr).matchAll(/alertname="(\w+)"(?:[^}]*job_name="(\w+)")?/g)]
    if (alerts.length === 0) throw error
    return alerts.map(([, alert, job]) => [alert, job].join(' ').trim()).toSorted()
  }
}

it('a job fires when it has failed, hangs or is overdue, until it succeeds or is paused', async () => {
  await storePastJobs(backend, 'shop', [
    { job: 'cleanup', runs: '..x.', agoMs: 23 * HOUR_MS },
    { job: 'sync', runs: '...>', agoMs: MINUTE_MS },
    { job: 'report', runs: '...x', agoMs: 9 * HOUR_MS },
    { job: 'export', runs: '...>', agoMs: 20 * MINUTE_MS },
    { job: 'retired', runs: '....', agoMs: 24 * HOUR_MS + 3 * MINUTE_MS },
  ])
  const alerts = await observe('shop')
  await expect
    .poll(alerts, patiently)
    .toEqual(['MandateJobFailing report', 'MandateJobOverdue export', 'MandateJobOverdue retired'])

  const jobs = createJobs({ name: 'shop', backend })
  onTestFinished(jobs.close)
  await jobs.run('report', Date.now(), () => undefined)
  await jobs.pause('retired')
  await expect.poll(alerts, patiently).toEqual(['MandateJobOverdue export'])
  expect(await alertsFor(await jobs.metrics())).toEqual(['MandateJobOverdue export'])
})

it('an election fires while its work keeps failing', async () => {
  const election = createElection({ name: 'outbox', backend })
  void election.lead(() => Promise.reject(new Error('no "such"\ntable')))
  const alerts = await observe('outbox')
  await expect.poll(alerts, patiently).toContain('MandateLeaderWorkFailing')
  await election.close()
  await expect.poll(alerts, patiently).toEqual(['MandateNoLeader'])
})

it('nothing fires for a healthy spread, but a failing key does, and so does the end of all replicas', async () => {
  const spread = createSpread({ name: 'tenants', backend })
  spread.setKeys(['north', 'south'])
  void spread.lead((key) => (key === 'revoked' ? Promise.reject(new Error('no access')) : undefined))
  const alerts = await observe('tenants')
  await expect.poll(alerts, patiently).toEqual([])
  spread.setKeys(['north', 'south', 'revoked'])
  await expect.poll(alerts, patiently).toEqual(['MandateSpreadFailing'])
  await spread.close()
  await expect.poll(alerts, patiently).toEqual(['MandateSpreadUnled'])
})

it('an election fires while it has no leader, even if jobs have the same name', async () => {
  const alerts = await observe('billing')
  await expect.poll(alerts, patiently).toEqual(['MandateNoLeader'])
  await storePastJobs(backend, 'billing', [{ job: 'report', runs: '.', agoMs: HOUR_MS }])
  await expect.poll(alerts, patiently).toEqual([])
  const election = createElection({ name: 'billing', backend })
  // The observer takes it for an election once somebody has led it for a few seconds.
  const afterLeading = async (): Promise<string[]> => {
    const leadership = await election.campaign()
    await new Promise((resolve) => setTimeout(resolve, 6000))
    expect(await alerts()).toEqual([])
    await leadership.resign()
    return alerts()
  }
  await expect.poll(afterLeading, patiently).toEqual(['MandateNoLeader'])
})

/** Fails unless exactly these alerts fire at that time. The series have a sample every minute. */
async function expectAlerts(
  series: Record<string, string>,
  alertname: string,
  at: string,
  alerts: object[],
): Promise<void> {
  const input = Object.entries(series).map(([name, values]) => ({ series: name, values }))
  const tests = [
    {
      interval: '1m',
      input_series: input,
      alert_rule_test: [{ alertname, eval_time: at, exp_alerts: alerts }],
    },
  ]
  const file = join(stage.folder, 'alert-test.json')
  writeFileSync(file, JSON.stringify({ rule_files: [deployed('prometheus/alerts.yml')], tests }))
  expect((await promtool('test', 'rules', file)).stdout).toContain('SUCCESS')
}

it('stuck work fires with its replica and the remedy', async () => {
  const labels = { job: 'shop', election: 'outbox', replica: 'web-1', remedy: 'kill web-1' }
  const name = 'mandate_election_work_stuck{job="shop",election="outbox",replica="web-1",remedy="kill web-1"}'
  await expectAlerts({ [name]: '1x3' }, 'MandateWorkStuck', '2m', [
    {
      exp_labels: { ...labels, severity: 'critical' },
      exp_annotations: {
        summary: 'The work of election outbox does not stop on web-1',
        description:
          'It keeps its successor out, or was abandoned and runs beside it. The remedy: kill web-1',
      },
    },
  ])
})

it('failing work fires although its error keeps changing, and names the latest one', async () => {
  const failing = (error: string): string =>
    `mandate_election_work_failing{job="shop",election="outbox",replica="web-1",error="${error}"}`
  const series = { [failing('one')]: '1 stale', [failing('two')]: '_ 1 stale', [failing('three')]: '_ _ 1' }
  await expectAlerts(series, 'MandateLeaderWorkFailing', '2m', [
    {
      exp_labels: { job: 'shop', election: 'outbox', severity: 'critical' },
      exp_annotations: { summary: 'The work of election outbox keeps failing', description: 'web-1: three' },
    },
  ])
})

it.each(['mandate_elections_won_total', 'mandate_election_handovers_total'])(
  'handovers in %s fire if they go on, but not for a rolling deploy of ten replicas',
  async (metric) => {
    const name = `${metric}{election="outbox"}`
    for (const at of ['65m', '75m', '100m'])
      await expectAlerts({ [name]: '0x60 1+1x9 10x40' }, 'MandateFrequentHandovers', at, [])
    await expectAlerts({ [name]: '0+0.25x120' }, 'MandateFrequentHandovers', '120m', [
      {
        exp_labels: { election: 'outbox', severity: 'warning' },
        exp_annotations: { summary: 'Election outbox had 15 leaders in one hour' },
      },
    ])
  },
)

it('a crash loop fires after ten minutes, but the slowest rolling deploy of ten replicas does not', async () => {
  const name = 'mandate_election_crash_looping{election="outbox"}'
  // After the sixth leader, four more last almost a minute, and the final one needs another. Each waits for a lease.
  for (const at of ['7m', '8m', '11m'])
    await expectAlerts({ [name]: '0 1x6 0x10' }, 'MandateCrashLoop', at, [])
  await expectAlerts({ [name]: '0 1x20' }, 'MandateCrashLoop', '11m', [
    {
      exp_labels: { election: 'outbox', severity: 'critical' },
      exp_annotations: {
        summary: 'No leader of election outbox lasts a minute',
        description:
          "Its replicas probably crash soon after they are elected. The observer's /ui lists them, and their logs have the cause.",
      },
    },
  ])
})

it('an observer that cannot read the store says so', async () => {
  const { unused } = await peerTable('unused')
  const alerts = await observe('shop', `postgres://app@${unused}/shop`)
  expect(await alerts()).toContain('MandateObserverBlind')
})

it("every query of Grafana's dashboard is valid PromQL", async () => {
  const { panels } = JSON.parse(readFileSync(deployed('grafana/mandate.json'), 'utf8')) as {
    readonly panels: readonly { readonly targets?: readonly { readonly expr: string }[] }[]
  }
  const rules = panels
    .flatMap(({ targets = [] }) => targets)
    .map(({ expr }, at) => ({ record: `panel${at}`, expr: expr.replaceAll('$__rate_interval', '5m') }))
  const file = join(stage.folder, 'panels.json')
  writeFileSync(file, JSON.stringify({ groups: [{ name: 'panels', rules }] }))
  expect((await promtool('check', 'rules', file)).stdout).toContain(`SUCCESS: ${rules.length} rules found`)
})
