import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'

const program = fileURLToPath(new URL('fixtures/exiting-leader.mjs', import.meta.url))

/** A leader exits while its connection is `idle`, `writing` a request, or `waiting` for the answer. */
export async function playExits(
  store: string,
  url: string,
  reader: Backend,
  states = ['idle'],
): Promise<void> {
  onTestFinished(() => reader.close())
  for (const election of states) {
    const { stdout } = await promisify(execFile)(process.execPath, [program, store, url, election])
    expect(stdout).toBe('led')
    await expect
      .poll(() => reader.listElections!({ election }), { timeout: 10_000 })
      .toMatchObject({ elections: [{ name: election, leader: null }] })
  }
}
