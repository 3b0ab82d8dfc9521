import { expect, it, vi } from 'vitest'
import type { Row } from '../database/sql-rows.ts'
import { ServerRun } from './server-run.ts'

const START_S = 1_800_000_000
const call = { signal: new AbortController().signal }

/** The identity of the server with this id, `steps` seconds or carries after `START_S`. */
const identity = (steps: number, id = 1): string => `${id}@db.example:3306.${id * 2 ** 32 + START_S + steps}`

/** A server that started at `START_S`, and whose counter has carried twice. */
function agedServer() {
  const row = {
    server_identity: identity(2),
    now_us: `${(START_S + 5e6) * 1e6 + 999_999}`,
    uptime_s: '5000000',
  }
  const unlessRefused = vi.fn(async (): Promise<readonly Row[] | undefined> => [row])
  return { unlessRefused, run: new ServerRun({ unlessRefused }) }
}

it('continues exactly the identities that the server has had since its start', async () => {
  const continues = await agedServer().run.continuationOf(identity(2), call)
  expect([-1, 0, 1, 2, 3].filter((steps) => continues(identity(steps)))).toEqual([0, 1, 2])
})

it('does not continue another server that started in the same second', async () => {
  const continues = await agedServer().run.continuationOf(identity(2), call)
  expect(continues(identity(0, 2))).toBe(false)
})

it('continues nothing if another server than that of the read has told its uptime', async () => {
  const continues = await agedServer().run.continuationOf(identity(2, 2), call)
  expect([continues(identity(1)), continues(identity(1, 2))]).toEqual([false, false])
})

it('continues nothing if the server keeps its uptime to itself', async () => {
  const { run, unlessRefused } = agedServer()
  unlessRefused.mockResolvedValue(undefined)
  expect((await run.continuationOf(identity(2), call))(identity(1))).toBe(false)
})

it('asks once for each identity, so that a question that fails costs only one renewal', async () => {
  const { run, unlessRefused } = agedServer()
  unlessRefused.mockRejectedValueOnce(new Error('no answer'))
  await expect(run.continuationOf(identity(1), call)).rejects.toThrow('no answer')
  for (const steps of [1, 1, 2, 2]) await run.continuationOf(identity(steps), call)
  expect(unlessRefused).toHaveBeenCalledTimes(2)
})
