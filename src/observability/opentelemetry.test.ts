import { registerInstrumentations } from '@opentelemetry/instrumentation'
import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics'
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import { expect, onTestFinished, test } from 'vitest'
import { START, testWorld } from '../../test/jobs/replicas.ts'
import { MandateInstrumentation } from './opentelemetry.ts'
import { SpreadWorld, tenants } from '../../test/support/spread-world.ts'
import { testCluster } from '../testing/test-cluster.ts'

/** The real SDK, which exports into memory. */
function telemetry() {
  const spans = new InMemorySpanExporter()
  const tracerProvider = new TracerProvider({
    spanProcessors: [new SimpleSpanProcessor({ exporter: spans })],
  })
  const metrics = new InMemoryMetricExporter(AggregationTemporality.CUMULATIVE)
  const reader = new PeriodicExportingMetricReader({ exporter: metrics, exportIntervalMillis: 3_600_000 })
  const meterProvider = new MeterProvider({ readers: [reader] })
  const instrumentations = [new MandateInstrumentation()]
  const unregister = registerInstrumentations({ instrumentations, tracerProvider, meterProvider })
  onTestFinished(async () => {
    unregister()
    await meterProvider.shutdown()
  })
  /** Reads a metric's data points, each as its sum or count together with its loss reason or outcome. */
  const read = async (name: string): Promise<unknown[]> => {
    await meterProvider.forceFlush()
    const all =
      metrics
        .getMetrics()
        .at(-1)
        ?.scopeMetrics.flatMap((scope) => scope.metrics) ?? []
    const points = all.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? []
    return points.map(({ value, attributes }) => [
      typeof value === 'number' ? value : (value as { readonly count: number }).count,
      attributes['mandate.loss.reason'] ?? attributes['mandate.job.outcome'],
    ])
  }
  return { spans, read, unregister }
}

test('the SDK of OpenTelemetry gets a span for each leadership, and metrics', async () => {
  const { spans, read } = telemetry()
  const cluster = testCluster()
  const process = cluster.process('a')
  const election = process.election('billing')
  await cluster.run((await cluster.run(election.campaign())).resign())
  await cluster.run(election.campaign())
  await cluster.advance(3000)
  expect(await read('mandate.leaderships')).toEqual([[1, undefined]])
  await process.forceLoss('billing', 'revoked')
  await cluster.run(election.close())

  expect(await read('mandate.leaderships')).toEqual([[0, undefined]])
  expect(await read('mandate.campaigns')).toEqual([[2, undefined]])
  expect(await read('mandate.leadership.duration')).toEqual([
    [1, 'resigned'],
    [1, 'revoked'],
  ])
  expect(await read('mandate.renewal.margin')).toEqual([[expect.any(Number), undefined]])
  const about = { 'mandate.election': 'billing', 'mandate.candidate.id': 'a' }
  expect(spans.getFinishedSpans()).toMatchObject([
    {
      name: 'mandate.leadership',
      attributes: { ...about, 'mandate.token': '1', 'mandate.loss.reason': 'resigned' },
      status: { code: 0 },
    },
    {
      name: 'mandate.leadership',
      attributes: {
        ...about,
        'mandate.token': '2',
        'mandate.loss.reason': 'revoked',
        'error.type': 'revoked',
      },
      status: { code: 2, message: 'leadership lost: revoked' },
    },
  ])
})

test('disabling the instrumentation ends its open spans', async () => {
  const { spans, read, unregister } = telemetry()
  const cluster = testCluster()
  const election = cluster.process('a').election('billing')
  await cluster.run(election.campaign())
  unregister()
  expect(spans.getFinishedSpans()).toHaveLength(1)
  expect(await read('mandate.leaderships')).toEqual([[0, undefined]])
  await cluster.run(election.close())
  expect(spans.getFinishedSpans()).toHaveLength(1)
})

test('a candidate that waits reports 0 leaderships', async () => {
  const cluster = testCluster()
  await cluster.run(cluster.process('a').election('billing').campaign())
  const { read } = telemetry()
  const waiting = cluster.process('b').election('billing')
  const refused = expect(waiting.campaign()).rejects.toThrow('billing')
  await cluster.advance(100)
  expect(await read('mandate.leaderships')).toEqual([[0, undefined]])
  await cluster.run(waiting.close())
  await refused
})

test('jobs report their outcomes, their duration and their last success', async () => {
  const { read } = telemetry()
  const world = testWorld()
  const replica = world.start('a')
  await world.settle(replica.jobs.run('report', 1, replica.work(2000)), 3000)
  const error = new Error('no paper')
  await expect(world.settle(replica.jobs.run('report', 2, () => Promise.reject(error)))).rejects.toBe(error)
  for (const name of ['mandate.job.outcomes', 'mandate.job.duration'])
    expect(await read(name)).toEqual([
      [1, 'succeeded'],
      [1, 'failed'],
    ])
  expect(await read('mandate.job.last_success')).toEqual([[START / 1000 + 2, undefined]])
})

test('a spread has one series for each replica, and none for its elections', async () => {
  const { spans, read } = telemetry()
  const world = new SpreadWorld(tenants(4))
  const [first] = await world.start(2)
  expect(await read('mandate.spread.keys.led')).toEqual([
    [2, undefined],
    [2, undefined],
  ])
  await world.stop(first!)
  await world.untilAllLed()
  expect(await read('mandate.spread.keys.led')).toEqual([
    [0, undefined],
    [4, undefined],
  ])
  expect(await read('mandate.leaderships')).toEqual([])
  expect(spans.getFinishedSpans()).toEqual([])
})
