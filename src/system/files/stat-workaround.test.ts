import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { Folder } from '../../backends/local/folder.ts'
import { readFileOrPipe } from './stat-workaround.ts'

const { resolve } = createRequire(import.meta.url)
let folder: string
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'mandate-stat-')))
  writeFileSync(join(folder, 'real.js'), '')
  symlinkSync('real.js', join(folder, 'link.js'))
  // The Node.js bug occurs only in a folder whose real path has been cached.
  resolve(join(folder, 'real.js'))
})
afterEach(() => rmSync(folder, { recursive: true }))

it.each(['remove', 'renewedAtMs'] as const)(
  'a linked module resolves after %s() of a local session',
  async (call) => {
    mkdirSync(join(folder, 'sessions', 's'), { recursive: true })
    const server = createServer().listen(join(folder, 'sessions', 's', 'socket'))
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    new Folder(folder)[call]('s')
    expect(resolve(join(folder, 'link.js'))).toBe(join(folder, 'real.js'))
  },
)

it('a linked module resolves after settings were read from a pipe', () => {
  execFileSync('mkfifo', ['pipe'], { cwd: folder })
  spawn('sh', ['-c', 'echo text > pipe'], { cwd: folder, stdio: 'ignore' })
  readFileOrPipe(join(folder, 'pipe'))
  expect(resolve(join(folder, 'link.js'))).toBe(join(folder, 'real.js'))
})
