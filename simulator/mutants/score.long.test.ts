import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { groupGone } from '../../src/cli/commands/run/process-group.ts'
import { isMandateError } from '../../src/errors.ts'
import { cloneRoot } from './mutant.ts'
import { runNode } from './run-node.ts'
import { scoreMutants } from './score.ts'

const folder = mkdtempSync(join(tmpdir(), 'mandate-planted-'))
afterAll(() => rmSync(folder, { recursive: true }))

const line = '  return leaseMs * (1 - bounds.maxClockDrift) - bounds.tickMs'
const bugs = {
  fatal: "  return leaseMs\n+}\n+throw new Error('not today')\n+{",
  harmful: '  return leaseMs * 2',
  harmless: `${line} // as it was`,
}
const entries = Object.entries(bugs).map(([name, replacement]) => {
  const head = `## ${name}\nclaim: Nothing is broken.\nsource: this test\ntest: src/lease/deadline.test.ts\n`
  return `${head}\n--- src/lease/deadline.ts\n-${line}\n+${replacement}\n`
})
writeFileSync(join(folder, 'lease.diff'), entries.join('\n'))

it('reports which planted bugs are detected, and by which test or seed', async () => {
  const lines: string[] = []
  const report = await scoreMutants({ folder, seeds: 1, progress: (one) => lines.push(one) })
  expect(report).toMatchObject({ total: 3, caught: 2, missed: ['harmless'], cleanPasses: true })
  const [fatal, harmful, harmless] = report.mutants
  expect(fatal).toMatchObject({ caught: true, message: expect.stringContaining('not today') })
  expect(harmful).toMatchObject({ caught: true, by: 'test:src/lease/deadline.test.ts' })
  expect(harmless).toMatchObject({ caught: false, by: null, invariant: null, seedsTried: 1, firstSeed: null })
  expect(lines).toHaveLength(3)
})

it('continues a recorded run, and plants again what was missed', async () => {
  const record = join(mkdtempSync(join(tmpdir(), 'mandate-record-')), 'record.ndjson')
  onTestFinished(() => rmSync(dirname(record), { recursive: true }))
  const options = {
    folder,
    record,
    only: ['harmful', 'harmless'],
    seeds: 1,
    stopsAtFirstSight: true,
    progress() {},
  }
  const [first, second] = [await scoreMutants(options), await scoreMutants(options)]
  expect(first.mutants).toMatchObject([{ caught: true, seedsTried: 0 }, { caught: false }])
  expect(second.mutants[0]).toEqual(first.mutants[0])
  expect(second.mutants[1]?.wallMs).not.toBe(first.mutants[1]?.wallMs)
})

it('refuses to judge a bug whose test needs a server that is missing', async () => {
  const other = mkdtempSync(join(tmpdir(), 'mandate-planted-'))
  onTestFinished(() => rmSync(other, { recursive: true }))
  const head =
    '## bug\nclaim: Nothing is broken.\nsource: this test\ntest: test/servers/absent/a.long.test.ts\n'
  writeFileSync(join(other, 'bug.diff'), `${head}\n--- src/lease/deadline.ts\n-${line}\n`)
  await expect(scoreMutants({ folder: other })).rejects.toThrow('npm run servers absent')
})

it('refuses a name that no planted bug has', async () => {
  await expect(scoreMutants({ only: ['no-such-bug'] })).rejects.toThrow(/no planted bug 'no-such-bug'/)
})

it('needs a clone with its development tools', () => {
  expect(() => cloneRoot('/')).toThrow(/need a clone/)
  expect(() => cloneRoot('/')).toThrow(expect.toSatisfy((error) => isMandateError(error, 'UNSUPPORTED')))
})

it('kills a program that runs for too long, with the processes that it has started', async () => {
  const program = `
    require('node:child_process').spawn(process.execPath, ['-e', 'for (;;);'])
    process.stdout.write(String(process.pid), () => { for (;;); })`
  const run = await runNode(['-e', program], { cwd: folder, env: process.env, limitMs: 2000 })
  expect(run.end).toBe('late')
  // The group has the id of its first process.
  await groupGone(Number(run.stdout))
})
