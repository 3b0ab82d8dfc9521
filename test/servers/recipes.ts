/** The recipes of docs/guides/replacing.md that hold an election, as tests for a real server. */
import { mkdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createElection, type Backend, type Leadership } from '../../src/index.ts'
import { documentedExample } from '../conformance/documented-example.ts'
import { FaultProxy } from './proxy.ts'

const { withLock } = await documentedExample<{
  withLock: <T>(backend: Backend, name: string, work: (lock: Leadership) => Promise<T>) => Promise<T>
}>('guides/replacing', '## A lock around a request')
const { migrateInTurn } = await documentedExample<{
  migrateInTurn: (backend: Backend, migrate: () => Promise<unknown>) => Promise<void>
}>('guides/replacing', '## A migration')

// The first election of a process reads this variable.
const drainFolder = join(tmpdir(), `mandate-recipes-drained-${process.pid}`)
vi.stubEnv('MANDATE_DRAIN_FOLDER', drainFolder)

export type BackendOf = (options: {
  database: string
  leaseMs: number
  onBackgroundFailure(): void
}) => Backend

export function testRecipes(backendOf: BackendOf, url: () => string): void {
  /** Each backend stands for a process. */
  const newBackend = (database = url()) =>
    backendOf({ database, leaseMs: 5000, onBackgroundFailure: () => undefined })

  async function started(database?: string): Promise<Backend> {
    const backend = newBackend(database)
    onTestFinished(() => backend.close())
    await backend.start()
    return backend
  }

  it('the lock serves concurrent requests of two processes in turn', async () => {
    const [a, b] = [await started(), await started()]
    let counter = 0
    const increment = async (): Promise<number> => {
      const read = counter
      await sleep(20)
      return (counter = read + 1)
    }
    const results = await Promise.all(
      [a, a, a, b, b].map((backend) => withLock(backend, 'import', increment)),
    )
    expect(new Set(results)).toEqual(new Set([1, 2, 3, 4, 5]))
  })

  it('the lock rejects without running the work if it is not free in time, and is released after an error', async () => {
    const backend = await started()
    const late = vi.fn(async () => 'done')
    const holding = withLock(backend, 'export', async () => {
      const timeUp = new AbortController()
      vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(timeUp.signal)
      const waiting = withLock(backend, 'export', late)
      timeUp.abort()
      await expect(waiting).rejects.toThrow('not free in time')
      throw new Error('the work failed')
    })
    await expect(holding).rejects.toThrow('the work failed')
    expect(late).not.toHaveBeenCalled()
    expect(await withLock(backend, 'export', late)).toBe('done')
  })

  it.each(['shutdown', 'drain'])(
    'the lock is held during a %s until the work has ended, and then rejects',
    async (name) => {
      const backend = await started()
      const observer = createElection({ name, backend: await started() })
      onTestFinished(() => rmSync(drainFolder, { recursive: true, force: true }))
      const states: string[] = []
      const holding = withLock(backend, name, async (lock) => {
        if (name === 'drain') mkdirSync(drainFolder)
        else void backend.close()
        await lock.lost
        // This outlasts the default `drainMs`, which is one lease.
        await sleep(6000)
        states.push((await observer.current()).type)
      })
      await expect(holding).rejects.toMatchObject({
        code: name === 'drain' ? 'LEADERSHIP_LOST' : 'CLOSED',
      })
      states.push((await observer.current()).type)
      expect(states).toEqual(['led', 'vacant'])
    },
  )

  it('work that has lost the lock in an outage is not reported as a success, and does not run again', async () => {
    const { host } = new URL(url())
    const proxy = await FaultProxy.to(host)
    onTestFinished(() => proxy.close())
    const work = vi.fn(async (lock: Leadership) => {
      proxy.blackHole()
      await lock.lost
      await proxy.heal()
      return 'done'
    })
    const holding = withLock(await started(url().replace(host, proxy.address)), 'outage', work)
    await expect(holding).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
    expect(work).toHaveBeenCalledOnce()
  })

  it('a replica that shuts down while it waits for its turn to migrate is not told to serve', async () => {
    await createElection({ name: 'migrations', backend: await started() }).campaign()
    const backend = await started()
    const migrate = vi.fn(async () => undefined)
    const waiting = migrateInTurn(backend, migrate)
    await sleep(200)
    await Promise.all([expect(waiting).rejects.toThrow('closed'), backend.close()])
    expect(migrate).not.toHaveBeenCalled()
  })

  it('three replicas migrate in turn, and one whose migration fails gets its error', async () => {
    const steps: string[] = []
    const migrate = async (): Promise<void> => {
      steps.push('begin')
      await sleep(20)
      steps.push('end')
    }
    const failing = migrateInTurn(newBackend(), () => Promise.reject(new Error('a syntax error')))
    await Promise.all([
      expect(failing).rejects.toThrow('a syntax error'),
      migrateInTurn(newBackend(), migrate),
      migrateInTurn(newBackend(), migrate),
    ])
    expect(steps).toEqual(['begin', 'end', 'begin', 'end'])
  })
}
