import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const scripts = resolve(import.meta.dirname, '../../scripts')

test('a clone without its build tools explains how to install it from its folder', () => {
  const clone = realpathSync(mkdtempSync(join(tmpdir(), 'mandate-clone-')))
  onTestFinished(() => rmSync(clone, { recursive: true }))
  cpSync(join(scripts, 'can-build.mjs'), join(clone, 'scripts/can-build.mjs'))
  const run = (folder: string) =>
    spawnSync(process.execPath, [join(folder, 'can-build.mjs')], { encoding: 'utf8' })
  expect(run(join(clone, 'scripts'))).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`run \`npm ci --include=dev\` in ${clone}`) as string,
  })
  expect(run(scripts)).toMatchObject({ status: 0, stderr: '' })
})
