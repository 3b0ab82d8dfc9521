import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { makeFolders } from './make-folders.ts'

it('makes missing parents, and fails where there can be no folder', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-folders-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [parent, child] = [join(folder, 'a'), join(folder, 'a/b')]
  expect(makeFolders(child)).toEqual([parent, child])
  expect(makeFolders(child)).toEqual([])
  writeFileSync(join(folder, 'file'), '')
  expect(() => makeFolders(join(folder, 'file'))).toThrow('ENOTDIR')
  // `mkdirSync` with `recursive` never returns here.
  if (existsSync('/proc/self')) expect(() => makeFolders('/proc/a/b')).toThrow('ENOENT')
})
