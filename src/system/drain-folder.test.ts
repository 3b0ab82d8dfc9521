import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { open } from 'node:fs/promises'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import {
  closedParents,
  drainFolder,
  drainMachine,
  DrainWatch,
  stillLed,
  undrainMachine,
} from './drain-folder.ts'

let folder: string
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'mandate-drain-'))))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

it('every user can enter the parents that a drain creates, whatever the umask is', () => {
  const umask = process.umask(0o077)
  try {
    drainMachine(join(folder, 'a', 'b', 'drained'))
  } finally {
    process.umask(umask)
  }
  const modeOf = (...names: string[]): number => statSync(join(folder, ...names)).mode & 0o7777
  expect([modeOf('a'), modeOf('a', 'b'), modeOf('a', 'b', 'drained')]).toEqual([0o755, 0o755, 0o1777])
})

it('parents that other users cannot enter are found', () => {
  mkdirSync(join(folder, 'closed'))
  chmodSync(join(folder, 'closed'), 0o750)
  chmodSync(folder, 0o755)
  expect(closedParents(join(folder, 'closed', 'drained'))).toEqual([join(folder, 'closed')])
  expect(closedParents(join(folder, 'drained'))).toEqual([])
})

it('a process that cannot check for a drain reports the reason once', () => {
  // Root may enter every folder, so use a symlink loop to make the check fail.
  symlinkSync('loop', join(folder, 'loop'))
  const hidden = join(folder, 'loop', 'drained')
  const drain = new DrainWatch(hidden)
  drain.watch(() => undefined)()
  expect(drain.isDrained).toBe(false)
  expect(drain.takeProblem()?.message).toContain(hidden)
  drain.watch(() => undefined)()
  expect(drain.takeProblem()).toBeUndefined()
  expect(() => undrainMachine(hidden)).toThrow('ELOOP')
})

it('a relative folder is refused, and an absolute one suggested', () => {
  expect(() => drainFolder({ MANDATE_DRAIN_FOLDER: 'drained' })).toThrow(join(process.cwd(), 'drained'))
  expect(() => drainFolder({ MANDATE_DRAIN_FOLDER: `"${folder}"` })).toThrow('leave out its quotes')
  expect(drainFolder({ MANDATE_DRAIN_FOLDER: folder })).toBe(folder)
})

it('undrain keeps a folder that contains other files', () => {
  const drained = join(folder, 'drained')
  mkdirSync(drained)
  writeFileSync(join(drained, 'notes.txt'), '')
  expect(() => undrainMachine(drained)).toThrow('ENOTEMPTY')
})

it('files that are not notes of a candidate are skipped', () => {
  const note = { host: 'one', pid: 7, elections: ['billing'] }
  const unprintable = { ...note, elections: [{ toString: 1 }] }
  const texts = [
    '{',
    'null',
    '{}',
    '{"elections":["billing"]}',
    JSON.stringify(unprintable),
    JSON.stringify(note),
  ]
  for (const [index, text] of texts.entries()) writeFileSync(join(folder, `leads-${index}-x.json`), text)
  mkdirSync(join(folder, 'leads-9-x.json'))
  expect(stillLed(folder)).toEqual([note])
})

it('other users can read the leaderships of a process, whatever its umask is', () => {
  const umask = process.umask(0o077)
  const drain = new DrainWatch(folder)
  const released = drain.lead('billing')
  const unwatch = drain.watch(() => undefined)
  try {
    expect(readdirSync(folder).map((name) => statSync(join(folder, name)).mode & 0o777)).toEqual([0o644])
  } finally {
    process.umask(umask)
    released()
    unwatch()
  }
})

it('the variable may end in a line break', () => {
  expect(drainFolder({ MANDATE_DRAIN_FOLDER: `${folder}\r\n` })).toBe(folder)
})

it('an empty draft, as left on a full disk, counts as a leader', () => {
  writeFileSync(join(folder, '.leads-17-a.json'), '')
  expect(stillLed(folder)).toMatchObject([{ pid: 17, elections: [] }])
})

it('a leader that cannot write its note says so once', () => {
  // Not even root can write below a file.
  const file = join(folder, 'drained')
  writeFileSync(file, '')
  const drain = new DrainWatch(file)
  drain.lead('billing')
  drain.watch(() => undefined)()
  expect(drain.takeProblem()?.message).toContain('cannot wait for this process')
  drain.watch(() => undefined)()
  expect(drain.takeProblem()).toBeUndefined()
})

it('an old note still counts if its process was seen before and is still running', () => {
  const before = [process.pid, 2 ** 30].map((pid) => ({ host: hostname(), pid, elections: ['job'] }))
  for (const note of before) {
    const path = join(folder, `leads-${note.pid}-x.json`)
    writeFileSync(path, JSON.stringify(note))
    utimesSync(path, 1, 1)
  }
  expect(stillLed(folder)).toEqual([])
  expect(stillLed(folder, before)).toEqual([before[0]])
})

it('a release leaves the drain note unchanged, and the last one removes it', () => {
  const drain = new DrainWatch(folder)
  const [first, last] = [drain.lead('a'), drain.lead('b')]
  const unwatch = drain.watch(() => undefined)
  first()
  expect(stillLed(folder)).toMatchObject([{ elections: ['a', 'b'] }])
  last()
  expect(stillLed(folder)).toEqual([])
  unwatch()
})

it('a drain is noticed while the thread pool is busy', async () => {
  const [pipe, drained] = [join(folder, 'pipe'), join(folder, 'drained')]
  execFileSync('mkfifo', [pipe])
  // Each reader holds a thread until the pipe has a writer.
  const readers = Array.from({ length: 16 }, () => open(pipe))
  const drain = new DrainWatch(drained)
  const unwatch = drain.watch(() => undefined)
  try {
    mkdirSync(drained)
    await expect.poll(() => drain.isDrained).toBe(true)
  } finally {
    unwatch()
    const writer = openSync(pipe, 'w')
    for (const reader of await Promise.all(readers)) await reader.close()
    closeSync(writer)
  }
})

it('the watch uses a real timer while timers are faked', () => {
  vi.useFakeTimers()
  const unwatch = new DrainWatch(folder).watch(() => undefined)
  const count = vi.getTimerCount()
  unwatch()
  vi.useRealTimers()
  expect(count).toBe(0)
})
