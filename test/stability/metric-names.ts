/** The metrics and labels that the product really exports, collected from processes and an application at work. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { listFiles } from '../../scripts/check-text.mjs'
import { root } from '../../scripts/check/steps.mjs'
import { createMandate } from '../../src/app/index.ts'
import { memory, memorySpace } from '../../src/backends/memory.ts'
import { workMetrics } from '../../src/cli/commands/serve/observer-metrics.ts'
import { createElection } from '../../src/index.ts'
import type { Attributes } from '../../src/observability/meter.ts'
import { MandateInstrumentation } from '../../src/observability/opentelemetry.ts'
import { prometheusText } from '../../src/observability/prometheus-text.ts'
import type { Tracer } from '../../src/observability/spans.ts'
import { freePorts } from '../../src/system/free-ports.ts'
import { Stage } from '../cli/processes.ts'
import { overviewOf } from '../support/findings.ts'
import { untilAborted } from './until-aborted.ts'

const SLOWLY = { timeout: 90_000, interval: 200 }

/** It waits for every metric that the source names, so a new one fails here until something below produces it. */
export async function metricNames(): Promise<string[]> {
  const lines = new Set<string>()
  const declared = declaredForPrometheus()
  const telemetry = recordTelemetry(lines, declared)
  const [urls, shop] = [await startProcesses(), await startApplication()]

  async function missing(): Promise<string[]> {
    const scrape = (url: string) =>
      fetch(url).then(
        (answer) => answer.text(),
        () => '',
      )
    await shop.lock('import', () => undefined)
    const pages = [...(await Promise.all(urls.map(scrape))), await shop.metrics(), metricsOfTrouble()]
    for (const line of pages.flatMap(namesOnPage)) lines.add(line)
    return [...declared].filter((line) => !lines.has(line))
  }
  await expect.poll(missing, SLOWLY).toEqual([])
  await shop.close()
  telemetry.disable()
  return [...lines]
}

function declaredForPrometheus(): Set<string> {
  const paths: string[] = listFiles(root, 'src')
  const names = paths
    .filter((path) => path.endsWith('.ts') && !path.endsWith('.test.ts'))
    .map((path) => readFileSync(join(root, path), 'utf8'))
    .filter((source) => source.includes('/prometheus-text.ts'))
    .flatMap((source) => source.match(/(?<=')(mandate|leader_election|process)_\w+(?=')/g) ?? [])
  return new Set(names.map((name) => `metric ${name}`))
}

function namesOnPage(page: string): string[] {
  return page
    .split('# TYPE ')
    .slice(1)
    .flatMap((family) => {
      const [name] = family.split(' ', 1)
      const samples = family
        .split('\n')
        .slice(1)
        .filter((line) => /^\w/.test(line))
      const labels = samples.flatMap((line) =>
        [...line.matchAll(/(\w+)="(?:\\.|[^"\\])*"/g)].map(([, label]) => label),
      )
      if (samples.length === 0) return []
      const own = labels.filter((label) => label !== 'le').map((label) => `label ${name} ${label}`)
      return [`metric ${name}`, ...own]
    })
}

/** A peer that runs a command, and an observer of its election. Resolves with the addresses of their metrics. */
async function startProcesses(): Promise<string[]> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const [peer, ...ports] = await freePorts(3)
  const [ofRun = '', ofObserver = ''] = ports.map((port) => `127.0.0.1:${port}`)
  stage.env = { MANDATE_BACKEND: `raft://a@127.0.0.1:${peer}` }
  const voter = ['--self', 'a', '--data', 'a', '--lease', '10s']
  stage.start(['run', 'billing', ...voter, '--health', 'true', '--http', ofRun, '--', 'sleep', '600'])
  stage.start(['serve', 'billing', '--observe', '--http', ofObserver])
  return [ofRun, ofObserver].map((address) => `http://${address}/metrics`)
}

async function startApplication() {
  const space = memorySpace()
  const backend = memory({ space, onBackgroundFailure: () => undefined })
  await createElection({ name: 'billing', backend }).tryLead(() => undefined)
  const shop = createMandate({ name: 'shop', backend, leaseMs: 1000, drainMs: 0 })
  onTestFinished(() => shop.close())
  shop.loop('relay', untilAborted)
  shop.spread('tenants', ['acme'], (_key, leadership) => untilAborted(leadership), { settleMs: 100 })
  shop.every('report', '1h', () => undefined)
  shop.every('export', '1h', untilAborted)
  // Only a span that has failed has `error.type`.
  const revoked = await createElection({ name: 'revoked', backend, logger: false }).campaign()
  space.revoke('revoked')
  await revoked.lost
  const held = await shop.acquireLock('busy')
  await expect(shop.lock('busy', () => undefined, { waitMs: 1 })).rejects.toBeDefined()
  await held.release()
  await expect(
    shop.run('broken', Date.now(), () => Promise.reject(new Error('broken'))),
  ).rejects.toBeDefined()
  return shop
}

/** These would take minutes to bring about, so an observer's own code writes them from made-up findings. */
function metricsOfTrouble(): string {
  const about = { election: 'billing', replica: 'a', since: 0 }
  const replica = { id: 'a', keys: 1, slots: 1, failingKeys: 0, examples: [], steppedAside: false }
  const health = { state: 'fine', reason: null } as const
  const findings = overviewOf({
    failures: [
      { ...about, kind: 'failing', error: 'refused' },
      { ...about, kind: 'stuck', token: '1', canForce: true },
    ],
    fullLists: [{ name: 'shop', omitted: 'report' }],
    longWait: { leaseMs: 600_000, leftMs: 1000, endsAt: 1000 },
    spreads: [
      { name: 'tenants', planner: 'a', keys: 1, unledKeys: 0, failingKeys: 0, replicas: [replica], health },
    ],
  })
  return prometheusText(workMetrics(findings))
}

/** Adds each instrument to `declared`, and instruments and spans to `lines` once they have been used. */
function recordTelemetry(lines: Set<string>, declared: Set<string>): MandateInstrumentation {
  const use = (name: string, attributes: Attributes, kind = 'opentelemetry'): void => {
    lines.add(`${kind} ${name}`)
    for (const attribute of Object.keys(attributes)) lines.add(`${kind} ${name} ${attribute}`)
  }
  const create = (name: string, { unit }: { readonly unit: string }) => {
    declared.add(`opentelemetry ${name}`)
    lines.add(`unit ${name} ${unit}`)
    const record = (_value: number, attributes: Attributes): void => use(name, attributes)
    return { add: record, record }
  }
  const meter = {
    createCounter: create,
    createUpDownCounter: create,
    createGauge: create,
    createHistogram: create,
  }
  const tracer: Tracer = {
    startSpan(name, { attributes }) {
      use(name, attributes, 'span')
      return { setAttribute: (key, value) => use(name, { [key]: value }, 'span'), setStatus() {}, end() {} }
    },
    startActiveSpan: (name, options, run) => run(tracer.startSpan(name, options)),
  }
  const telemetry = new MandateInstrumentation()
  onTestFinished(() => telemetry.disable())
  telemetry.setMeterProvider({ getMeter: () => meter })
  telemetry.setTracerProvider({ getTracer: () => tracer })
  telemetry.enable()
  return telemetry
}
