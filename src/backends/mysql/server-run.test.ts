import { expect, it, vi } from 'vitest'
import type { Row } from '../database/sql-rows.ts'
import { continuationOf } from './server-run.ts'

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
  return { unlessRefused }
}

it('continues exactly the identities that the server has had since its start', async () => {
  const continues = await continuationOf(identity(2), agedServer(), call)
  expect([-1, 0, 1, 2, 3].filter((steps) => continues(identity(steps)))).toEqual([0, 1, 2])
})

it('does not continue another server that started in the same second', async () => {
  const continues = await continuationOf(identity(2), agedServer(), call)
  expect(continues(identity(0, 2))).toBe(false)
})

it('continues nothing if another server than that of the read has told its uptime', async () => {
  const continues = await continuationOf(identity(2, 2), agedServer(), call)
  expect([continues(identity(1)), continues(identity(1, 2))]).toEqual([false, false])
})

it('continues nothing if the server keeps its uptime to itself', async () => {
  const server = agedServer()
  server.unlessRefused.mockResolvedValue(undefined)
  expect((await continuationOf(identity(2), server, call))(identity(1))).toBe(false)
})
