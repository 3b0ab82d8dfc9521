// `node scripts/smoke.mjs`, after a build: tries lib/ as a user would, on any system. It stands in for the tests on
// Windows, so it needs neither a shell nor a signal that a process can catch.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { createElection } from 'mandate'
import { segmentedFile } from 'mandate/fencing'
import { createJobs } from 'mandate/jobs'
import { local } from 'mandate/local'
import { raft } from 'mandate/raft'
import { snippetsOf } from './snippets.mjs'

const PATIENCE_MS = 90_000
const root = join(import.meta.dirname, '..')
const home = mkdtempSync(join(tmpdir(), 'mandate smoke-'))
after(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }))

const localUrl = (folder) => `local://${pathToFileURL(folder).pathname}`

/** Starts Node.js in the clone, and kills it when the test ends. */
function start(t, ...args) {
  const child = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'] })
  const started = { output: '', exited: once(child, 'close') }
  started.kill = () => (child.kill('SIGKILL'), started.exited)
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (started.output += chunk))
  t.after(started.kill)
  return started
}

async function printed(started, pattern) {
  for (const endMs = Date.now() + PATIENCE_MS; !pattern.test(started.output); await sleep(50))
    assert.ok(Date.now() < endMs, `expected ${pattern}, but the output is: ${started.output}`)
  return pattern.exec(started.output)[0]
}

/** Runs the CLI, checks its exit code, and resolves with its output. */
async function mandate(t, args, expectedCode = 0) {
  const started = start(t, 'bin/mandate.js', ...args)
  const [code] = await started.exited
  assert.equal(code, expectedCode, started.output)
  return started.output
}

await test("the README's program without a server runs in one process, and continues in another", async (t) => {
  const [, { lines }] = snippetsOf(readFileSync(join(root, 'README.md'), 'utf8'))
  const program = ['--input-type=module', '--eval', lines.join('\n')]
  const first = start(t, ...program)
  await printed(first, /sending invoices/)
  const second = start(t, ...program)
  await sleep(3000)
  assert.equal(second.output, '')
  await first.kill()
  await printed(second, /sending invoices/)
})

await test('an operator sees who leads', async (t) => {
  const folder = join(home, 'elections')
  const election = createElection({
    name: 'billing',
    backend: local({ folder }),
    candidate: { id: 'web-1' },
    logger: false,
  })
  t.after(() => election.close())
  await election.campaign()
  const backend = ['--backend', localUrl(folder)]
  assert.match(await mandate(t, ['leader', 'billing', ...backend]), /web-1/)
  assert.match(await mandate(t, ['status', 'billing', ...backend]), /web-1/)
  await mandate(t, ['doctor', ...backend])
})

await test('a job runs on its schedule, and an operator pauses, resumes and triggers it', async (t) => {
  const folder = join(home, 'jobs')
  const jobs = createJobs({ name: 'jobs', backend: local({ folder }), timezone: 'UTC', logger: false })
  t.after(() => jobs.close())
  let reports = 0
  jobs.cron('report', '0 0 29 2 *', () => void reports++)
  await new Promise((resolve) => jobs.cron('sync', '*/2 * * * * *', resolve))
  for (const action of ['pause', 'resume', 'trigger', 'show'])
    await mandate(t, ['job', action, 'jobs', 'report', '--backend', localUrl(folder)])
  assert.equal(reports, 1)
})

await test('the ledger refuses a writer after its successor has opened it', async () => {
  const folder = join(home, 'ledger')
  mkdirSync(folder)
  const { writer: old } = await segmentedFile(folder).open(1n)
  assert.equal((await old.append('invoice 17')).is, 'appended')
  const { writer: next } = await segmentedFile(folder).open(2n)
  assert.equal((await old.append('invoice 18')).is, 'refused')
  await Promise.all([old.close(), next.close()])
})

await test('the playground serves its page', async (t) => {
  const url = await printed(start(t, 'bin/mandate.js', 'playground', '--port', '0'), /http:\S+\//)
  const [page] = await once(get(url), 'response')
  assert.match(await text(page), /<script/)
})

if (process.platform === 'win32')
  await test('what Windows cannot do is refused, with a way out', async (t) => {
    const run = ['run', 'billing', '--backend', localUrl(home), '--', process.execPath]
    assert.match(await mandate(t, run, 78), /WSL/)
    assert.match(await mandate(t, ['demo'], 78), /playground/)
    const backend = raft({ self: 'a', peers: { a: '127.0.0.1:7401' }, dataDir: join(home, 'a') })
    t.after(() => backend.close())
    const leading = createElection({ name: 'billing', backend, logger: false }).lead(() => undefined)
    await assert.rejects(leading, { code: 'UNSUPPORTED', message: /WSL/ })
  })
