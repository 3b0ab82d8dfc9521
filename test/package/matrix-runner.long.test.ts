import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

const runner = new URL('../../scripts/matrix/runner.mjs', import.meta.url).href
const program = `
  const { checkInOrder, finish } = await import(${JSON.stringify(runner)})
  await checkInOrder([{ name: 'bundled by esbuild', check() {} }])
  finish('matrix')`

it.each([
  [['esbuild'], 0, 'matrix: all passed'],
  [['esbuild', 'webpack'], 1, "no check has 'webpack' in its name"],
])('the matrix with the words %j exits with %i', (words, status, summary) => {
  const args = ['--input-type=module', '--eval', program, 'matrix.mjs', ...words]
  const result = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(result).toMatchObject({ status, stdout: expect.stringContaining(summary) })
})
