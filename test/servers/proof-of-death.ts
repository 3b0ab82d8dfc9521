/** Replicas on one machine are killed. Their lease outlasts the test, so only the proof of their death replaces them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished } from 'vitest'

/** Longer than the interval at which a process looks for new neighbours. */
const QUIET_MS = 1500

export async function playDeaths(store: string, options: object): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const env = { ...process.env, TMPDIR: folder, KUBERNETES_SERVICE_HOST: undefined }

  async function start(name: string, awaited: string, more: object = {}) {
    const settings = JSON.stringify({ store, options, name, releaseOnExit: true, ...more })
    const child = spawn(process.execPath, [join(import.meta.dirname, 'fixtures/replica.mjs'), settings], {
      env,
    })
    const exited = once(child, 'exit')
    const kill = async () => void (await (child.kill('SIGKILL'), exited))
    onTestFinished(kill)
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
    const says = (word: string) => expect.poll(() => output, { timeout: 60_000 }).toContain(word)
    await says(awaited)
    return { child, kill, says, output: () => output }
  }

  const leader = await start('billing', 'leads')
  const standby = await start('billing', 'waits')
  const withoutOption = await start('reports', 'leads', { releaseOnExit: false })
  const itsStandby = await start('reports', 'waits')
  leader.child.kill('SIGSTOP')
  await withoutOption.kill()
  await sleep(QUIET_MS)
  expect([standby.output(), itsStandby.output()]).toEqual(['waits\n', 'waits\n'])
  await itsStandby.kill()

  await leader.kill()
  await standby.says('leads')
  await standby.kill()
  await (await start('billing', 'leads', { id: 'pod-0' })).kill()
  await (await start('billing', 'leads', { id: 'pod-0' })).kill()

  // A replica with jobs holds no election between ticks, but its session keeps its id.
  for (const name of ['nightly', 'hourly'])
    await (await start(name, 'ran', { id: 'pod-1', isJobs: true })).kill()
}
