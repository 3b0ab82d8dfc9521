import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { local } from '../backends/local.ts'
import { createElection } from '../index.ts'
import { overdueTurn } from './event-loop.ts'

// `local` reads its files synchronously, so its answers need no turn of the event loop.
const folder = mkdtempSync(join(tmpdir(), 'mandate-turns-'))
afterAll(() => rmSync(folder, { recursive: true }))

it.each([1, 100])('yields to the event loop while %i loops call current() without a pause', async (loops) => {
  const backend = local({ folder })
  const election = createElection({ name: 'billing', backend })
  await election.current()
  const seen = { calls: 0, hasTurned: false }
  setImmediate(() => (seen.hasTurned = true))
  const loop = async (): Promise<void> => {
    while (!seen.hasTurned && ++seen.calls < 1000) await election.current()
  }
  await Promise.all(Array.from({ length: loops }, loop))
  expect(seen.calls).toBeLessThan(loops + 100)
  await backend.close()
})

it('answers a loop of current() under fake timers', async () => {
  const election = createElection({ name: 'billing', backend: local({ folder }) })
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate', 'clearImmediate'] })
  try {
    for (let call = 0; call < 200; call++) expect(await election.current()).toEqual({ type: 'vacant' })
  } finally {
    vi.useRealTimers()
  }
  await election.close()
})

it('makes no caller wait while the event loop turns by itself', async () => {
  for (let call = 0; call < 200; call++) {
    await new Promise((resolve) => setImmediate(resolve))
    expect(overdueTurn()).toBeUndefined()
  }
})
