/** What has to work on a server with the restrictions of a hosted service. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { expect, onTestFinished } from 'vitest'
import type { DatabaseOptions } from '../../src/backends/database/define-database.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { createElection } from '../../src/election/election.ts'
import { createJobs } from '../../src/jobs/index.ts'

/** `open` makes the backend of one process, and `wipe` empties the store. */
export async function playProfile(
  open: (options: DatabaseOptions) => Backend,
  wipe: () => Promise<unknown>,
  { keepsSessions = false } = {},
): Promise<void> {
  const leaseMs = 4000
  const start = (id: string) => {
    const backend = open({ leaseMs, onBackgroundFailure: () => undefined })
    onTestFinished(() => backend.close())
    return {
      backend,
      election: createElection({ name: 'billing', backend, candidate: { id }, logger: false }),
    }
  }
  const [a, b] = [start('a'), start('b')]
  const expectRecord = keepsSessions ? undefined : await runYearlyJob(start('d').backend)
  const first = await a.election.campaign()
  const next = b.election.campaign()
  await expect
    .poll(async () => (await b.backend.listElections!({})).elections.find(({ name }) => name === 'billing'), {
      timeout: 20_000,
    })
    .toMatchObject({ leader: { id: 'a' }, waiting: ['b'] })

  await b.backend.requestHandover!({ election: 'billing', token: first.token, to: 'b' }, {})
  const second = await next
  expect(await first.lost).toBe('transferred')
  expect(second.token).toBeGreaterThan(first.token)

  const wipedAtMs = performance.now()
  await wipe()
  const third = await start('c').election.campaign()
  expect(performance.now() - wipedAtMs).toBeGreaterThan(leaseMs)
  expect(second.isValid()).toBe(false)
  expect(third.token).toBeGreaterThan(second.token)
  await expectRecord?.()
}

/** Resolves with a check to call after the store was emptied: the idle replica has to write the job's record back. */
export async function runYearlyJob(backend: Backend): Promise<() => Promise<void>> {
  const jobs = createJobs({ name: 'jobs', backend, candidate: { id: 'idle' }, logger: false })
  jobs.every('digest', 365 * 86_400_000, () => undefined)
  const expectRecord = () =>
    expect.poll(() => jobs.last('digest'), { timeout: 60_000 }).toMatchObject({ outcome: 'succeeded' })
  await expectRecord()
  return expectRecord
}

/** Starts a proxy that rewrites what clients send, and resolves with its address. */
export async function rewritingProxy(address: string, rewrite: (sent: string) => string): Promise<string> {
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port: Number(address.split(':')[1]), noDelay: true })
    client.on('data', (sent) => void server.write(rewrite(sent.toString('latin1')), 'latin1'))
    client.on('error', () => undefined).on('close', () => server.destroy())
    server.on('error', () => client.destroy()).pipe(client)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  return `127.0.0.1:${(proxy.address() as AddressInfo).port}`
}
