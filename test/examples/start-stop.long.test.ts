/** The start-stop example with a second service that is slow or fails. Only its list of services is changed. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { startReplicas, type Replica } from './replicas.ts'

const root = resolve(import.meta.dirname, '../..')
const HANGS = 'new Promise(() => undefined)'

/** Starts one replica, and resolves once the consumer's `start()` was called. Both methods await an expression. */
async function startWith(list: string, { start = 'null', stop = 'null' }): Promise<Replica> {
  const services = `const consumer = {
    async start() { console.log('the consumer starts'); await ${start} },
    async stop() { await ${stop}; console.log('the consumer has stopped') },
  }
  const services = ${list}`
  const program = readFileSync(join(root, 'examples/start-stop/main.js'), 'utf8')
    .replace('const services = [new Poller()]', services)
    .replace('../backend.js', '../../examples/backend.js')
  // Within the repository, `mandate` resolves to this build.
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/services-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'main.js'), program)
  return startReplicas(join(folder, 'main.js'), 1).printed(/the consumer starts/)
}

it('exits before Mandate gives up on a stop() or start() that hangs', async () => {
  const [stopping, starting, cleaningUp] = await Promise.all([
    startWith('[new Poller(), consumer]', { stop: HANGS }),
    startWith('[new Poller(), consumer]', { start: HANGS }),
    // A start() that fails ends the work without an abort.
    startWith(`[consumer, { start: () => Promise.reject(new Error('no broker')) }]`, { stop: HANGS }),
  ])
  for (const { process } of [stopping, starting]) process.kill('SIGTERM')
  for (const replica of [stopping, starting, cleaningUp]) {
    expect(await replica.ended, replica.output).toBe(1)
    expect(replica.output).toContain('the services did not stop in time')
    expect(replica.output).not.toContain('after its signal aborted')
  }
})

it('stops a service whose start() ends after the abort, and starts no further one', async () => {
  const start = `new Promise((resolve) => process.once('SIGTERM', () => setTimeout(resolve, 100)))`
  const replica = await startWith('[consumer, new Poller()]', { start })
  replica.process.kill('SIGTERM')
  expect(await replica.ended, replica.output).toBe(0)
  expect(replica.lines()).toEqual(['the consumer starts', 'the consumer has stopped'])
})

it('exits if a stop() fails', async () => {
  const replica = await startWith('[new Poller(), consumer]', { stop: `Promise.reject(new Error('stuck'))` })
  replica.process.kill('SIGTERM')
  expect(await replica.ended).toBe(1)
  expect(replica.output).toContain('Error: stuck')
})
