import { expect, test } from 'vitest'
import { drawCorePlan } from '../core/draw-core-plan.ts'
import { decodeRun, encodeRun } from './run-link.ts'

const run = { engines: ['raft', 'classic'], plan: drawCorePlan('7'), isGuarded: true, atMs: 1500 } as const

test('a run comes back from its link as it was', async () => {
  const link = await encodeRun(run)
  expect(link).toMatch(/^[\w-]+$/)
  expect(await decodeRun(link)).toEqual(run)
})

test.each([
  ['no peers', { plan: { ...run.plan, peers: [] } }],
  ['an unknown engine', { engines: ['zab' as 'raft'] }],
  ['impossible timing', { plan: { ...run.plan, timing: { ...run.plan.timing, heartbeatMs: 0 } } }],
  ['a time before the start', { atMs: -1 }],
])('a link with %s is refused', async (_, change) => {
  await expect(decodeRun(await encodeRun({ ...run, ...change }))).rejects.toThrow()
})

test('a text that is not a link is refused', async () => {
  await expect(decodeRun('AAAA')).rejects.toThrow()
  await expect(decodeRun('not a link')).rejects.toThrow()
})
