/** The recipes of docs/guides/replacing.md that hold an election, as tests for a real server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Backend, Leadership } from '../../src/index.ts'
import { documentedExample } from '../conformance/documented-example.ts'

const { withLock } = await documentedExample<{
  withLock: <T>(backend: Backend, name: string, work: (lock: Leadership) => Promise<T>) => Promise<T>
}>('guides/replacing', '## A lock around a request')
const { migrateInTurn } = await documentedExample<{
  migrateInTurn: (backend: Backend, migrate: () => Promise<unknown>) => Promise<void>
}>('guides/replacing', '## A migration')

/** Each call of `newBackend` stands for a process. */
export function testRecipes(newBackend: () => Backend): void {
  async function started(): Promise<Backend> {
    const backend = newBackend()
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
      await expect(waiting).rejects.toMatchObject({ code: 'CANCELLED' })
      throw new Error('the work failed')
    })
    await expect(holding).rejects.toThrow('the work failed')
    expect(late).not.toHaveBeenCalled()
    expect(await withLock(backend, 'export', late)).toBe('done')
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
