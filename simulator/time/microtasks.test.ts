import { setImmediate as nextMacrotask } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { drainMicrotasks, inMacrotasks } from './microtasks.ts'

test('one call runs every microtask, and those that they queue', async () => {
  expect(drainMicrotasks).toBeDefined()
  const reported: string[] = []
  await inMacrotasks(() => {
    const nested = async (depth: number): Promise<void> => {
      await Promise.resolve()
      reported.push(`depth ${depth}`)
      if (depth < 3) await nested(depth + 1)
    }
    void nested(1).then(() => reported.push('all'))
    queueMicrotask(() => reported.push('queued'))
    expect(reported).toEqual([])
    drainMicrotasks?.()
    expect(reported).toEqual(['depth 1', 'queued', 'depth 2', 'depth 3', 'all'])
    return true
  })
})

test('a slice that runs in a microtask is refused, because it could not drain others', async () => {
  await expect(
    new Promise((resolve, reject) => {
      // A turn of `inMacrotasks` that runs in a microtask.
      const realImmediate = nextMacrotask
      void realImmediate().then(() => {
        let ran = false
        void Promise.resolve().then(() => (ran = true))
        drainMicrotasks?.()
        if (ran) resolve('drained')
        else reject(new Error('not drained'))
      })
    }),
  ).rejects.toThrow('not drained')
})

test('each slice is a macrotask, until one returns true', async () => {
  const turns: number[] = []
  let turn = 0
  const counting = (async () => {
    for (let i = 0; i < 50; i++) {
      await nextMacrotask()
      turn++
    }
  })()
  await inMacrotasks(() => {
    turns.push(turn)
    return turns.length === 4
  })
  await counting
  expect(new Set(turns).size).toBe(4)
})

test('rejects with the error of a slice', async () => {
  await expect(
    inMacrotasks(() => {
      throw new Error('broken')
    }),
  ).rejects.toThrow('broken')
})
