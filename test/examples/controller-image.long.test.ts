/** Plays the steps of the controller's Dockerfile in a folder, with an empty package in place of Mandate's tarball. */
import { execSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const example = resolve(import.meta.dirname, '../../examples/controller')

it('the image has the program, and installs Mandate from its tarball', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-image-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [context, image] = [join(folder, 'context'), join(folder, 'image')]
  // Each folder has its own cache, as a build has, or npm would find the tarball there.
  const run = (command: string, cwd: string): void => {
    const env = { PATH: process.env['PATH'], npm_config_offline: 'true', npm_config_cache: `${cwd}-cache` }
    execSync(command, { cwd, env, stdio: 'pipe' })
  }
  cpSync(example, context, { recursive: true })
  writeFileSync(join(folder, 'package.json'), '{ "name": "mandate", "version": "1.0.0" }')
  run('npm init --yes && npm pack .. && npm install ./mandate-*.tgz', context)

  mkdirSync(image)
  const [, dockerfile = ''] =
    /```dockerfile\n(.*?)```/s.exec(readFileSync(join(example, 'README.md'), 'utf8')) ?? []
  for (const [, files, command = ''] of dockerfile.matchAll(/^(?:COPY (.*) \.\/|RUN (.*))$/gm)) {
    if (files === undefined) run(command, image)
    else run(`cp ${files} ../image`, context)
  }
  const needed = ['main.js', 'controller.js', 'node_modules/mandate/package.json']
  expect(needed.filter((file) => !existsSync(join(image, file)))).toEqual([])
})
