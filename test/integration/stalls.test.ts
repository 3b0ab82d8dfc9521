import { expect, it, vi } from 'vitest'
import { backendConformance } from '../../src/testing/conformance.ts'
import { SafetyBreach } from '../../src/testing/conformance/safety-breach.ts'
import { Scene } from '../../src/testing/conformance/scene.ts'
import { memoryConformance } from '../support/memory-conformance.ts'
import { unlessStalled } from './stalls.ts'

const silentServer = { slowestMs: () => Infinity }

it('repeats a case that failed during a stall, and notes that for the summary', async () => {
  const run = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error('a is no longer valid'))
  const task = { meta: {} }
  await unlessStalled(run, 100, silentServer)({ task })
  expect(run).toHaveBeenCalledTimes(2)
  expect(task.meta).toEqual({ retriedAfterStall: ['a is no longer valid'] })
})

it('does not repeat a case that failed without a stall', async () => {
  const run = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error('b never won'))
  await expect(unlessStalled(run, Infinity)({ task: { meta: {} } })).rejects.toThrow('b never won')
})

it('never repeats a breach of safety, even if the case then fails for another reason', async () => {
  const leader = vi.spyOn(Scene.prototype, 'leader').mockImplementationOnce(function (this: Scene) {
    this.breach('b won while the leadership of a was still valid')
    return Promise.reject(new Error('a wins: not within 10000 ms'))
  })
  const { run } = backendConformance(memoryConformance()).find(({ theme }) => theme === 'loss')!
  const test = unlessStalled(run, 100, silentServer)({ task: { meta: {} } })
  await expect(test.finally(() => leader.mockRestore())).rejects.toThrow(SafetyBreach)
})
