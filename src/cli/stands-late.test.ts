import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { resolveConfig } from './config/config.ts'
import { standsLate } from './stands-late.ts'

afterEach(() => void vi.unstubAllEnvs())

const isLate = async (env: Record<string, string>): Promise<boolean> =>
  standsLate(await resolveConfig({ flags: {}, env, cwd: tmpdir() }))

it('a candidate with a health check, or on a drained machine, may campaign late', async () => {
  vi.stubEnv('MANDATE_DRAIN_FOLDER', join(tmpdir(), 'mandate-not-drained'))
  expect([await isLate({}), await isLate({ MANDATE_HEALTH: 'true' })]).toEqual([false, true])
  vi.stubEnv('MANDATE_DRAIN_FOLDER', tmpdir())
  expect(await isLate({})).toBe(true)
})
