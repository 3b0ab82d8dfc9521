import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { memory, memorySpace } from '../../../backends/memory.ts'
import { createElection } from '../../../index.ts'
import { reportLeader, whyNotElected } from './leader-watch.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('an elected replica stops reporting the previous leader', async () => {
  const space = memorySpace()
  const leadAs = async (id: string) => {
    const campaign = createElection({ name: 'job', backend: memory({ space, candidateId: id }) }).campaign()
    await vi.advanceTimersByTimeAsync(10)
    return campaign
  }
  const first = await leadAs('b')
  const reported: unknown[] = []
  const log = { event: ({ msg }: { readonly msg?: string }) => void reported.push(msg) }
  const stop = reportLeader({ backend: memory({ space }), election: 'job', id: 'a', log })
  await vi.advanceTimersByTimeAsync(1100)
  expect(reported).toEqual(["'b' leads; waiting"])
  stop()
  void first.resign()
  await leadAs('c')
  await vi.advanceTimersByTimeAsync(1000)
  expect(reported).toEqual(["'b' leads; waiting"])
})

test('a replica that gives up reports the leader', async () => {
  const space = memorySpace()
  const campaign = createElection({ name: 'job', backend: memory({ space, candidateId: 'b' }) }).campaign()
  await vi.advanceTimersByTimeAsync(10)
  await campaign
  const ask = async (election: string, failure?: string) => {
    const explaining = whyNotElected(
      { backend: memory({ space }), election },
      new AbortController().signal,
      failure,
    )
    await vi.advanceTimersByTimeAsync(10)
    return explaining
  }
  expect(await ask('job')).toBe("'b' leads")
  expect(await ask('another')).toBe('nobody leads')
  expect(await ask('another', 'the store is full')).toBe('nobody leads; the last failure: the store is full')
})
