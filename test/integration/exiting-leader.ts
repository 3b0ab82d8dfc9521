import { fork } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished } from 'vitest'
import { createElection, type Backend } from '../../src/index.ts'

interface Leader {
  readonly kind: string
  readonly options: object
  /** Make it longer than the test may take, so that only a release can elect the successor. */
  readonly leaseMs: number
}

/** Lets a leader in another process exit, and waits until a candidate on `backend` has replaced it. */
export async function expectReleaseOnExit(
  leader: Leader,
  how: 'exit' | 'throw' | 'reject',
  backend: Backend,
): Promise<void> {
  const program = new URL('./fixtures/exiting-leader.mjs', import.meta.url)
  const child = fork(program, [JSON.stringify(leader)], {
    execArgv: [],
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  await once(child, 'message')
  const successor = createElection({ name: 'billing', backend })
  onTestFinished(() => successor.close())
  await successor.start()
  child.send(how)
  const [[code], output] = await Promise.all([once(child, 'exit'), text(child.stdout!)])
  expect({ code, output }).toEqual({ code: how === 'exit' ? 7 : 1, output: 'aborted, valid: false' })
  await expect.poll(() => successor.isLeader, { timeout: 20_000 }).toBe(true)
}
