import { execFileSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { startReplicas, type Replica, type Replicas } from './replicas.ts'

const root = resolve(import.meta.dirname, '../..')
const fixtures = join(import.meta.dirname, 'fixtures')

it.each(['node-cron', 'cron'])(
  '%s: each report is sent once, also when its sender is killed',
  async (name) => {
    const replicas = startReplicas(`${name}/main.js`, 3)
    const first = await replicas.printed(/sends the report/)
    first.process.kill('SIGKILL')
    const second = await replicas.printed(/sends the report/, first)
    await expect.poll(() => second.lines().length, { timeout: 60_000 }).toBeGreaterThan(2)
    await replicas.stop()
    const reports = replicas.lines().map((line) => /report of (\S+)/.exec(line)?.[1])
    expect(reports).toEqual([...new Set(reports)])
  },
)

/** A deploy: the replica that is sending a report gets SIGTERM, finishes that report, and the other one goes on. */
async function deployDuringReport(replicas: Replicas, end: 0 | 'SIGTERM'): Promise<void> {
  const sending = (): Replica | undefined =>
    replicas.all.find((each) => each.lines().at(-1)?.includes(' begins '))
  await expect.poll(sending, { timeout: 60_000, interval: 20 }).toBeDefined()
  const first = sending()!
  first.process.kill('SIGTERM')
  expect(await first.ended, first.output).toBe(end)
  expect(first.lines().at(-1), first.output).toContain('has sent the report')
  await replicas.printed(/has sent the report/, first)
  await replicas.stop(end)
  const ticks = (verb: string): string[] =>
    replicas.lines().flatMap((line) => (line.startsWith(verb) ? line.split(' ').slice(-1) : []))
  expect(ticks('has sent')).toEqual([...new Set(ticks('begins'))])
}

it('nestjs: each report is sent once, and one that is under way survives SIGTERM', async () => {
  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  execFileSync(process.execPath, [tsc, '-p', 'examples/nestjs'], { cwd: root, stdio: 'inherit' })
  // Nest ends the process with the signal again.
  await deployDuringReport(startReplicas(join(root, '.cache/nestjs/nestjs/main.js'), 2), 'SIGTERM')
})

it('node-cluster: one worker leads, and another one when it is killed', async () => {
  const replicas = startReplicas('node-cluster/main.js', 1)
  const leaders = () => replicas.lines().map((line) => Number(/\d+/.exec(line)))
  await replicas.printed(/leads/)
  process.kill(leaders()[0] ?? -1, 'SIGKILL')
  await expect.poll(() => leaders().length, { timeout: 60_000 }).toBe(2)
  expect(leaders()[1]).not.toBe(leaders()[0])
  await replicas.stop()
})

it('nextjs: each report is sent once, and one that is under way survives SIGTERM', async () => {
  const env = { NEXT_MANUAL_SIG_HANDLE: 'true' }
  await deployDuringReport(startReplicas(join(fixtures, 'next-server.mjs'), 2, env), 0)
})

it('payload: one instance runs the queue, and the next one when it dies', async () => {
  const replicas = startReplicas(join(fixtures, 'payload-server.mjs'), 2)
  const first = await replicas.printed(/runs the queue/)
  expect(replicas.all.filter((each) => each.lines().length > 0)).toEqual([first])
  first.process.kill('SIGKILL')
  await replicas.printed(/runs the queue/, first)
  await replicas.stop('SIGTERM')
})

it('payload: an instance that only renders pages does not keep the others from running the queue', async () => {
  const server = join(fixtures, 'payload-server.mjs')
  const pages = startReplicas(server, 1, { ONLY_PAGES: 'true' })
  await pages.printed(/renders pages/)
  const api = await startReplicas(server, 1, { TMPDIR: pages.place }).printed(/runs the queue/)
  expect(api.output).toContain('DATABASE_URL is not set')
})

it('development: one process leads without a server', async () => {
  const replicas = startReplicas('development/main.js', 1, { NODE_ENV: undefined })
  await replicas.printed(/leads/)
  await replicas.stop()
})

it('start-stop: the services run in one replica, and in the next one when it ends', async () => {
  const replicas = startReplicas('start-stop/main.js', 2)
  const first = await replicas.printed(/polls/)
  first.process.kill('SIGTERM')
  await replicas.printed(/polls/, first)
  expect(first.lines().at(-1)).toContain('stops to poll')
  await replicas.stop()
})
