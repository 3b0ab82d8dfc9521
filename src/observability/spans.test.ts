import { AsyncLocalStorage } from 'node:async_hooks'
import { context, createContextKey, ROOT_CONTEXT, SpanStatusCode, trace } from '@opentelemetry/api'
import type { Context, ContextManager } from '@opentelemetry/api'
import { registerInstrumentations } from '@opentelemetry/instrumentation'
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace'
import { expect, it, onTestFinished } from 'vitest'
import { createMandate } from '../app/create-mandate.ts'
import { testCluster } from '../testing/test-cluster.ts'
import { MandateInstrumentation } from './opentelemetry.ts'

const NEVER = '0 0 29 2 *'

/** Keeps the active span in the async context, as the `NodeSDK` does. */
function contextManager(): ContextManager {
  const storage = new AsyncLocalStorage<Context>()
  const manager: ContextManager = {
    active: () => storage.getStore() ?? ROOT_CONTEXT,
    with: (active, call, self, ...args) => storage.run(active, () => call.call(self, ...args)),
    bind: (_active, target) => target,
    enable: () => manager,
    disable: () => manager,
  }
  return manager
}

/** An application under the real SDK, which exports into memory. */
function traced() {
  const exporter = new InMemorySpanExporter()
  const tracerProvider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] })
  context.setGlobalContextManager(contextManager())
  const unregister = registerInstrumentations({
    instrumentations: [new MandateInstrumentation()],
    tracerProvider,
  })
  onTestFinished(() => (unregister(), context.disable()))
  const cluster = testCluster()
  const { backend } = cluster.process('a')
  const shop = createMandate({
    name: 'shop',
    backend,
    timezone: 'UTC',
    logger: false,
    onError: () => undefined,
  })
  const inSpan = <T>(name: string, call: () => T): Promise<Awaited<T>> =>
    tracerProvider
      .getTracer('shop')
      .startActiveSpan(name, (span) => Promise.try(call).finally(() => span.end()))
  const spans = (name: string) => {
    const all = exporter.getFinishedSpans()
    const nameOf = (id?: string) => all.find((span) => span.spanContext().spanId === id)?.name
    return all
      .filter((span) => span.name === name)
      .map(({ attributes, status, events, parentSpanContext }) => {
        return { attributes, status, events, parent: nameOf(parentSpanContext?.spanId) }
      })
  }
  return { cluster, shop, inSpan, spans, unregister }
}

it("gives a scheduled run a trace of its own, in which the work's spans and locks lie", async () => {
  const { cluster, shop, inSpan, spans } = traced()
  await inSpan('startup', () =>
    shop.cron('report', '14 22 * * *', async () => {
      await shop.lock('ledger', () => inSpan('query', () => undefined))
    }),
  )
  await cluster.advance('1m')
  const attributes = {
    'mandate.jobs': 'shop',
    'mandate.job.name': 'report',
    'mandate.job.tick': '2023-11-14T22:14:00.000Z',
    'mandate.job.attempt': '1',
    'mandate.job.outcome': 'succeeded',
    'mandate.candidate.id': 'a',
  }
  expect(spans('mandate.job.run')).toMatchObject([
    { parent: undefined, attributes, status: { code: SpanStatusCode.UNSET } },
  ])
  for (const name of ['mandate.lock.wait', 'query'])
    expect(spans(name)).toMatchObject([{ parent: 'mandate.job.run' }])
})

it('puts the span of run() under that of its caller', async () => {
  const { cluster, shop, inSpan, spans } = traced()
  await cluster.run(inSpan('message', () => shop.run('report', cluster.clock.wallMs(), () => undefined)))
  expect(spans('mandate.job.run')).toMatchObject([{ parent: 'message' }])
})

it('marks each failed attempt with its error, and hides the secrets in it', async () => {
  const { cluster, shop, spans } = traced()
  const fail = () => Promise.reject(new Error('cannot reach postgres://shop:hunter2@db/shop'))
  shop.cron('report', NEVER, fail, { retries: 1 })
  await cluster.run(
    shop.trigger('report', { wait: true }).catch(() => undefined),
    3_600_000,
  )
  const status = { code: SpanStatusCode.ERROR, message: expect.stringContaining('cannot reach postgres://') }
  expect(spans('mandate.job.run')).toMatchObject(
    ['1', '2'].map((attempt) => ({
      status,
      attributes: { 'mandate.job.attempt': attempt, 'mandate.job.outcome': 'failed', 'error.type': 'Error' },
    })),
  )
  expect(JSON.stringify(spans('mandate.job.run'))).not.toContain('hunter2')
})

class OutOfStock extends Error {}

it.for<[string, string, unknown]>([
  ['an error with a name', 'RangeError', new RangeError('no rows')],
  ['a subclass without a name', 'OutOfStock', new OutOfStock()],
  ["a signal's timeout", 'TimeoutError', new DOMException('too late', 'TimeoutError')],
  ['an error with a URL as its name', '_OTHER', Object.assign(new Error(), { name: 'redis://:hunter2@db' })],
  ['a record', '_OTHER', { name: 'Alice' }],
  ['null', '_OTHER', null],
])('gives a run that throws %s the error.type %s', async ([, type, thrown]) => {
  const { cluster, shop, spans } = traced()
  const run = shop.run('report', cluster.clock.wallMs(), () => Promise.reject(thrown as Error))
  await cluster.run(run.catch(() => undefined))
  expect(spans('mandate.job.run')).toMatchObject([{ attributes: { 'error.type': type } }])
})

it('calls onError in the span of the failed run, and otherwise in the context of createMandate()', async () => {
  const { cluster, inSpan, spans } = traced()
  const [tenant, key] = [new AsyncLocalStorage<string>(), createContextKey('tenant')]
  const as = <T>(name: string, call: () => T): T =>
    tenant.run(name, () => context.with(context.active().setValue(key, name), call))
  const seen = () => ({
    span: trace.getActiveSpan()?.spanContext().spanId,
    tenants: [tenant.getStore(), context.active().getValue(key)],
  })
  const [runs, reports]: [ReturnType<typeof seen>[], unknown[]] = [[], []]
  const onError = () => (reports.push(seen()), inSpan('report', () => undefined))
  const { backend } = cluster.process('b')
  const bank = await inSpan('startup', () =>
    as('creator', () => createMandate({ name: 'bank', backend, timezone: 'UTC', logger: false, onError })),
  )
  const fail = (): never => {
    runs.push(seen())
    tenant.enterWith('work')
    throw new Error('the mail server is down')
  }
  as('scheduler', () => bank.cron('mail', NEVER, fail, { retries: 1 }))
  await cluster.run(bank.trigger('mail'))
  await cluster.advance('1h')
  expect(reports).toEqual(runs.map(({ span }) => ({ span, tenants: ['creator', 'creator'] })))
  expect(spans('report')).toMatchObject([{ parent: 'mandate.job.run' }, { parent: 'mandate.job.run' }])
})

it('ends the span of a run whose work hangs when that is abandoned', async () => {
  const { cluster, shop, spans } = traced()
  shop.cron('report', NEVER, () => new Promise(() => undefined), { timeoutMs: 1000 })
  await cluster.run(shop.trigger('report'))
  await cluster.advance('10s')
  expect(spans('mandate.job.run')).toMatchObject([
    { status: { message: expect.stringContaining('timed out') }, attributes: { 'error.type': 'TIMEOUT' } },
  ])
})

it('gives the wait of each lock call a span under its own caller, without the secrets in its name', async () => {
  const { cluster, shop, inSpan, spans } = traced()
  const name = 'https://shop:hunter2@bank.example'
  const held = await cluster.run(inSpan('first', () => shop.acquireLock(name)))
  const work = () => undefined
  const queued = inSpan('queued', () => shop.lock(name, work))
  await cluster.run(inSpan('skipping', () => shop.tryLock(name, work)))
  await cluster.run(inSpan('impatient', () => shop.lock(name, work, { waitMs: 100 }).catch(work)))
  await cluster.run(Promise.all([held.release(), queued]))
  const waits = spans('mandate.lock.wait')
  expect(
    waits.map(({ parent, attributes, status }) => [parent, attributes['mandate.lock.outcome'], status.code]),
  ).toEqual([
    ['first', 'granted', SpanStatusCode.UNSET],
    ['skipping', 'skipped', SpanStatusCode.UNSET],
    ['impatient', 'timeout', SpanStatusCode.ERROR],
    ['queued', 'granted', SpanStatusCode.UNSET],
  ])
  expect(waits.flatMap(({ attributes }) => attributes['error.type'] ?? [])).toEqual(['TIMEOUT'])
  expect(waits[0]?.attributes['mandate.lock.name']).toContain('bank.example')
  expect(JSON.stringify(waits)).not.toContain('hunter2')
})

it('records nothing once the instrumentation is disabled', async () => {
  const { cluster, shop, spans, unregister } = traced()
  unregister()
  await cluster.run(shop.run('report', cluster.clock.wallMs(), () => shop.lock('ledger', () => undefined)))
  expect([...spans('mandate.job.run'), ...spans('mandate.lock.wait')]).toEqual([])
})
