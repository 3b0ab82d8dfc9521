/** The commands with a backend that a module of the user's own makes. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { until, type Stage } from './processes.ts'
import { test } from './staged.ts'

const memory = new URL('../../lib/backends/memory.js', import.meta.url).href
const toolkit = new URL('../../lib/index.js', import.meta.url).href
const hangs = "console.error('connecting'); return new Promise(() => setInterval(() => {}, 1000))"

/** The flags for a module whose `createBackend` has this body. */
function configOf({ folder }: Stage, body: string): readonly string[] {
  writeFileSync(join(folder, 'own.mjs'), `export async function createBackend(options, context) { ${body} }`)
  writeFileSync(join(folder, 'own.yaml'), 'backend: { module: ./own.mjs }')
  return ['--config', join(folder, 'own.yaml')]
}

describe('a backend module', { concurrent: true }, () => {
  test.for([
    ['SIGTERM', 143],
    ['SIGQUIT', 131],
  ] as const)(
    'that connects forever does not keep %s from stopping `run`',
    async ([signal, code], { stage }) => {
      const run = stage.start(['run', 'job', ...configOf(stage, hangs), '--', 'true'])
      await until(() => run.stderr.includes('connecting'), 'the module')
      run.kill(signal)
      expect(await run.ended).toBe(code)
    },
  )

  test('that connects forever does not outlast --wait', async ({ stage }) => {
    const ended = await stage.finish([
      'run',
      'job',
      ...configOf(stage, hangs),
      '--wait',
      '200ms',
      '--',
      'true',
    ])
    expect(ended).toMatchObject({ code: 75, stderr: expect.stringContaining('createBackend') })
  })

  test('that connects forever is reported, and does not keep `serve` from stopping', async ({ stage }) => {
    const serve = stage.start(['serve', 'job', ...configOf(stage, hangs), '--http', '127.0.0.1:0'])
    await until(() => serve.stderr.includes('has not returned yet'), 'the warning')
    serve.kill('SIGTERM')
    expect(await serve.ended).toBe(0)
  })

  test('that answers for the election but not for its jobs makes `status` fail', async ({ stage }) => {
    const memo = "{ read: () => Promise.reject(new Error('the disk is gone')) }"
    const body = `return Object.assign((await import('${memory}')).memory(), { memo: ${memo} })`
    const ended = await stage.finish(['status', 'jobs', ...configOf(stage, body)])
    expect(ended).toMatchObject({ code: 69, stderr: expect.stringContaining('the disk is gone') })
  })

  test('with thousands of vacant elections gets a count from `status`', async ({ stage }) => {
    const vacant = "{ leader: null, exclusivity: 'time', heldMs: null, expiresInMs: null, waiting: [] }"
    const elections = `Array.from({ length: 2000 }, (_, i) => ({ ...${vacant}, name: 'lock-' + i, waiting: i ? [] : ['a'] }))`
    const list = `async () => ({ elections: ${elections}, hasMore: false, tokenScope: '' })`
    const body = `return Object.assign((await import('${memory}')).memory(), { listElections: ${list} })`
    const { code, stdout } = await stage.finish(['status', ...configOf(stage, body)])
    expect([code, stdout.match(/^lock-\d+/gm)]).toEqual([0, ['lock-0']])
    expect(stdout).toContain('1999 vacant elections')
  })

  test('may be CommonJS, and its options are printed without a key', async ({ stage }) => {
    const module = `module.exports = { createBackend: async () => (await import('${memory}')).memory() }`
    writeFileSync(join(stage.folder, 'own.cjs'), module)
    const config = join(stage.folder, 'own.yaml')
    writeFileSync(
      config,
      `backend: { module: ./own.cjs, options: { tls: { key: hunter2 }, roleKey: hunter2, cut: [pg://u:x,hunter2@db], urls: ["pg://a@b:it's-hunter2@db", "pg://c:hunter2@db2"] } }`,
    )
    expect(await stage.finish(['status', '--config', config])).toMatchObject({ code: 0 })
    const { stdout } = await stage.finish(['config', 'print', '--config', config])
    expect(stdout).not.toContain('hunter2')
    expect(stdout).toContain('pg://a@b:***@db,pg://c:***@db2')
    expect(stdout).toMatch(/backend\.options\.tls\.key +\*\*\*/)
    writeFileSync(config, 'backend: { module: own.cjs }')
    expect((await stage.finish(['status', '--config', config])).stderr).toContain('begin the name with ./')
  })

  test('whose record store is down does not answer for `status`', async ({ stage }) => {
    const down = "{ scope: 's', read: () => Promise.reject(new Error('down')), write: async () => null }"
    const config = configOf(stage, `return (await import('${toolkit}')).defineRecordStore(${down})`)
    const ended = await stage.finish(['status', ...config])
    expect(ended).toMatchObject({ code: 69, stdout: expect.stringContaining('does not answer') })
  })

  test('that throws is no defect of Mandate, and `doctor` shows its error', async ({ stage }) => {
    const config = configOf(stage, "throw new Error('wrong password in redis://app:hunter2@r')")
    const ended = await stage.finish(['run', 'job', ...config, '--', 'true'])
    expect(ended).toMatchObject({ code: 69, stderr: expect.stringContaining('wrong password') })
    expect((await stage.finish(['doctor', ...config])).stdout).toMatch(
      /PROBLEM .*wrong password.*app:\*\*\*@r/,
    )
  })

  test('reports through `run`, which warns of a lease and a grace that may not fit', async ({ stage }) => {
    const report = "context.onBackgroundFailure({ during: 'testing', error: new Error('told') })"
    const config = configOf(
      stage,
      `${report}; return (await import('${memory}')).memory({ timing: { leaseMs: 15000 } })`,
    )
    const { code, stderr } = await stage.finish(['run', 'job', ...config, '--grace', '2s', '--', 'true'])
    for (const text of ['testing: told', 'the backend module asks for 15s']) expect(stderr).toContain(text)
    const chosen = await stage.finish([
      'run',
      'job',
      ...config,
      '--lease',
      '3s',
      '--grace',
      '2s',
      '--',
      'true',
    ])
    expect(chosen.stderr).toContain('a grace period above 1600ms')
    expect(code).toBe(0)
  })
})
