import { execFileSync } from 'node:child_process'
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { writeFully } from './streams.ts'

const LONG_TEXT = 'x'.repeat(2_000_000)

/** Returns a non-blocking pipe whose reader starts after 10 s of virtual time. */
function slowPipe(): number {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-streams-'))
  execFileSync('mkfifo', [join(folder, 'pipe')])
  const pipe = openSync(join(folder, 'pipe'), constants.O_RDWR | constants.O_NONBLOCK)
  let waitedMs = 0
  const wait = vi.spyOn(Atomics, 'wait').mockImplementation((_array, _index, _value, ms = 0) => {
    waitedMs += ms
    if (waitedMs > 10_000) readSync(pipe, Buffer.alloc(65_536))
    return 'timed-out'
  })
  onTestFinished(() => {
    wait.mockRestore()
    closeSync(pipe)
    rmSync(folder, { recursive: true })
  })
  return pipe
}

it('a result waits for a slow reader', () => {
  expect(writeFully(slowPipe(), LONG_TEXT)).toBe('written')
})

it('a write with a time limit gives up', () => {
  expect(writeFully(slowPipe(), LONG_TEXT, 2000)).toBe('closed')
})
