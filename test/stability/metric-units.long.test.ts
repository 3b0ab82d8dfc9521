/** `names.txt` has the names of the metrics. These tests check their units, in the values that real work produces. */
import { channel } from 'node:diagnostics_channel'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { createMandate } from '../../src/app/index.ts'
import { memory } from '../../src/backends/memory.ts'
import { workMetrics } from '../../src/cli/commands/serve/observer-metrics.ts'
import { PeerHealth } from '../../src/cli/peers/peer-health.ts'
import { MandateInstrumentation } from '../../src/observability/opentelemetry.ts'
import { prometheusText } from '../../src/observability/prometheus-text.ts'
import { freePorts } from '../../src/system/free-ports.ts'
import { Stage } from '../cli/processes.ts'
import { overviewOf } from '../support/findings.ts'
import { namesIn } from './names.ts'
import { untilAborted } from './until-aborted.ts'

/** Each duration below lasts at least this long once, so in ms it would exceed its range. */
const LONG_MS = 600
const [NOW_S, DAY_S] = [Date.now() / 1000, 86_400]

/** Where the greatest value of a metric has to lie. The first pattern that matches its name decides. */
const RANGES: readonly (readonly [RegExp, least: number, most: number])[] = [
  [/_timestamp_seconds$|\.last_success$/, NOW_S - DAY_S, NOW_S + 2 * DAY_S],
  [/_seconds$|\.(duration|wait|hold)$/, 0.5, 450],
  [/_ratio$|\.margin$/, 0.02, 1],
  [/^mandate_log_bytes$/, 100, 100_000],
  [/_bytes$/, 1e7, 1e10],
]

type Sample = readonly [name: string, value: number]

/** The second word of each line of `names.txt` that matches. */
const listed = (pattern: RegExp): string[] =>
  namesIn(root).flatMap((line) => (pattern.test(line) ? line.split(' ')[1]! : []))

function outOfRange(names: readonly string[], samples: readonly Sample[]): string[] {
  return names.flatMap((name) => {
    const [, least = NaN, most = NaN] = RANGES.find(([pattern]) => pattern.test(name)) ?? []
    const greatest = Math.max(...samples.flatMap(([own, value]) => (own === name ? value : [])))
    return greatest >= least && greatest <= most ? [] : `${name} is ${greatest}, not ${least} to ${most}`
  })
}

/** A histogram counts with its mean. */
function samplesOn(page: string): Sample[] {
  const all = [...page.matchAll(/^(\w+)(?:\{.*\})? (\S+)$/gm)].map(([, name = '', value]): Sample => [
    name,
    Number(value),
  ])
  return all.flatMap(([name, value]): Sample[] => {
    if (!name.endsWith('_sum')) return [[name, value]]
    const count = new Map(all).get(name.replace(/_sum$/, '_count')) ?? 0
    return count === 0 ? [] : [[name.replace(/_sum$/, ''), value / count]]
  })
}

/** Runs jobs and locks, and resolves with the application's page of metrics. */
async function runApplication(): Promise<string> {
  const backend = memory({ timing: { leaseMs: 3000 }, onBackgroundFailure: () => undefined })
  await using shop = createMandate({ name: 'shop', backend, timezone: 'UTC', drainMs: 0, logger: false })
  shop.cron('export', '0 0 * * *', untilAborted)
  shop.cron('report', '0 0 * * *', () => sleep(LONG_MS))
  await shop.trigger('export')
  await expect.poll(() => shop.leadershipOf('export')).toBeDefined()
  await shop.trigger('report', { wait: true })
  // The second call waits for the first, which makes the mean wait long enough too.
  await Promise.all([1, 2].map(() => shop.lock('import', () => sleep(2 * LONG_MS))))
  return await shop.metrics()
}

/** The page of a leading peer, which has been frozen so that its event loop is late. */
async function runPeer(): Promise<string> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const [peer, http] = await freePorts(2)
  const voter = ['--backend', `raft://a@127.0.0.1:${peer}`, '--self', 'a', '--data', 'a', '--lease', '10s']
  const serve = stage.start(['serve', 'billing', ...voter, '--http', `127.0.0.1:${http}`])
  const scrape = async () => (await fetch(`http://127.0.0.1:${http}/metrics`)).text()
  await expect.poll(scrape, { timeout: 90_000 }).toMatch(/^mandate_renewal_margin_ratio_count\S* [1-9]/m)
  const before = await scrape()
  serve.kill('SIGSTOP')
  await sleep(2000)
  serve.kill('SIGCONT')
  // The late timer has to fire before the request is answered.
  await sleep(100)
  return `${before}\n${(await scrape()).match(/^mandate_event_loop_lag_seconds .*/m)?.[0]}`
}

/** A real disk is too fast to tell the unit, and a store is held back only after it has lost data. */
function pageOfMadeUpEvents(): string {
  const health = new PeerHealth('slow')
  channel('mandate:disk-write').publish({ peerId: 'slow', durationMs: LONG_MS })
  health.stop()
  const longWait = { leaseMs: 600_000, leftMs: LONG_MS, endsAt: Date.now() + LONG_MS }
  return prometheusText([...health.peerMetrics(), ...workMetrics(overviewOf({ longWait }))])
}

it("Prometheus's metrics have the units that their names end in", async () => {
  const pages = [...(await Promise.all([runApplication(), runPeer()])), pageOfMadeUpEvents()]
  const names = listed(/^metric \w+_(seconds|ratio|bytes)$/)
  expect(names).toContain('mandate_lock_hold_seconds')
  expect(outOfRange(names, pages.flatMap(samplesOn))).toEqual([])
})

it("OpenTelemetry's instruments have the units that they declare", async () => {
  const samples: Sample[] = []
  const create = (name: string) => {
    const record = (value: number): void => void samples.push([name, value])
    return { add: record, record }
  }
  const meter = {
    createCounter: create,
    createUpDownCounter: create,
    createGauge: create,
    createHistogram: create,
  }
  const telemetry = new MandateInstrumentation()
  onTestFinished(() => telemetry.disable())
  telemetry.setMeterProvider({ getMeter: () => meter })
  telemetry.enable()
  await runApplication()
  // A unit in braces only says what is counted.
  const names = listed(/^unit \S+ [^{]/)
  expect(names).toContain('mandate.lock.hold')
  expect(outOfRange(names, samples)).toEqual([])
})
