import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { clockOffsetMs, drained, storedLog } from './machine.ts'

it('a pause while the clocks are read does not count as a step', () => {
  let nowMs = 0
  let readings = 0
  const wallMs = (): number => {
    // The machine is busy in all readings but one.
    if (++readings !== 7) nowMs += 8
    return 1000 + nowMs
  }
  expect(clockOffsetMs(wallMs, () => nowMs)).toBe(1000)
})

it('a relative drain folder is a problem', () => {
  const { ok, fix } = drained({ MANDATE_DRAIN_FOLDER: 'drained' })
  expect(ok).toBe(false)
  expect(fix).toContain('absolute path')
})

it('a damaged log is a problem, and a folder without a log has none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-doctor-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  expect(await storedLog(folder)).toBeUndefined()
  writeFileSync(join(folder, 'log'), 'x'.repeat(100))
  expect(await storedLog(folder)).toMatchObject({ ok: false, found: expect.stringContaining('is damaged') })
})
