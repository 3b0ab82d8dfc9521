/** Elections on one machine between real processes, which are killed and stopped. */
import { execFile, execSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import { localCapabilities } from '../../src/backends/local/driver.ts'
import { local } from '../../src/backends/local.ts'
import { createElection } from '../../src/election/election.ts'
import type { Leadership } from '../../src/election/leadership/leadership.ts'
import { backendConformance, type ConformanceWorld } from '../../src/testing/conformance.ts'
import { inRealTime } from '../conformance/real-time.ts'
import { remoteLocal, type RemoteBackend } from './remote-backend.ts'
import { unlessStalled } from './stalls.ts'

const leaseMs = 1000

function world(): ConformanceWorld {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
  const processes = new Map<Backend, RemoteBackend>()
  return {
    candidate: async () => {
      const process = remoteLocal({ folder, leaseMs })
      processes.set(process.backend, process)
      return process.backend
    },
    ...inRealTime,
    crash: async (backend) => {
      processes.get(backend)?.kill('SIGKILL')
      await processes.get(backend)?.ended
    },
    close: async () => {
      for (const each of processes.values()) each.kill('SIGKILL')
      await Promise.all([...processes.values()].map(({ ended }) => ended))
      rmSync(folder, { recursive: true })
    },
  }
}

const notNeeded = 'src/backends/local.test.ts says why'
const absent = {
  disconnect: notNeeded,
  restartArbiter: notNeeded,
  loseNextReply: notNeeded,
  delayReplies: notNeeded,
  evidence: notNeeded,
}
const setup = {
  name: 'local',
  capabilities: localCapabilities,
  leaseMs,
  patienceMs: 20_000,
  expiryMs: 5000,
  absent,
}
const all = backendConformance({ ...setup, create: async () => world() })
const withoutKills = backendConformance({
  ...setup,
  absent: { ...absent, crash: 'to be told apart' },
  create: async () => world(),
})
const killing = all.filter(
  ({ skipped }, index) => skipped === undefined && withoutKills[index]?.skipped !== undefined,
)

describe.concurrent('local conforms where processes are killed', () => {
  for (const { theme, name, run } of killing) it(`${theme}: ${name}`, unlessStalled(run, leaseMs / 3))
})

it('plays every case that kills', () => expect(killing.length).toBeGreaterThanOrEqual(5))

describe('a leader', () => {
  let folder: string
  let leader: RemoteBackend
  let standby: Backend
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
    leader = remoteLocal({ folder, leaseMs })
    standby = local({ folder, leaseMs })
  })
  afterEach(async () => {
    leader.kill('SIGKILL')
    await Promise.all([leader.ended, standby.close()])
    rmSync(folder, { recursive: true })
  })

  const leads = async (): Promise<void> => {
    const { session } = await leader.backend.share({ candidateId: 'a' }, {})
    await new Promise<void>((won) =>
      session.enter(
        { election: 'billing', exclusivity: 'time', priority: 0, metadata: {} },
        { waiting: () => undefined, won: () => won(), renewed: () => undefined, ended: () => undefined },
      ),
    )
  }
  const successor = (): { leadership?: Leadership } => {
    const next: { leadership?: Leadership } = {}
    const election = createElection({ name: 'billing', backend: standby })
    void election.campaign().then((leadership) => (next.leadership = leadership))
    return next
  }

  it('that is stopped by a signal keeps the election until it is killed', async () => {
    await leads()
    const next = successor()
    leader.kill('SIGSTOP')
    await pause(3 * leaseMs)
    expect(next.leadership).toBeUndefined()
    leader.kill('SIGKILL')
    await expect.poll(() => next.leadership?.isValid(), { timeout: 20_000 }).toBe(true)
  })

  it('that has a warden is replaced when the warden has ended, or after the lease', async () => {
    await leads()
    const ticket = await leader.ticket()
    const next = successor()
    leader.kill('SIGKILL')
    await leader.ended
    await pause(leaseMs / 4)
    expect(next.leadership).toBeUndefined()
    expect(await standby.releaseSession?.(ticket, {})).toBe('released')
    expect(await standby.releaseSession?.(ticket, {})).toBe('gone')
    await expect.poll(() => next.leadership?.isValid(), { timeout: 20_000 }).toBe(true)
  })

  it('that died with its warden more than a lease ago is gone at the first read', async () => {
    await leads()
    await leader.ticket()
    leader.kill('SIGKILL')
    await leader.ended
    await pause(1.5 * leaseMs)
    expect(await createElection({ name: 'billing', backend: standby }).current()).toMatchObject({
      type: 'vacant',
    })
  })
})

it.each([
  ['sessions/*/socket', 'session-lost'],
  ['sessions/*', 'revoked'],
  ['sessions/*/socket elections/*', 'revoked'],
])('a leader with a warden that loses %s is told %s', async (files, reason) => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
  const backend = local({ folder, leaseMs: 6000, onBackgroundFailure: () => undefined })
  onTestFinished(() => backend.close().then(() => rmSync(folder, { recursive: true })))
  const leadership = await createElection({ name: 'billing', backend, candidate: { id: 'a' } }).campaign()
  const { session } = await backend.share({ candidateId: 'a' }, {})
  session.ticket?.()
  // Synchronous, so that no renewal runs before all files are removed.
  execSync(`rm -r ${files}`, { cwd: folder })
  expect(await leadership.lost).toBe(reason)
})

it('a leader without a free descriptor fails to renew, and is not revoked', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const program = `
    import { openSync, writeSync } from 'node:fs'
    import { createElection } from 'mandate'
    import { local } from 'mandate/local'
    const end = (text) => process.exit(writeSync(1, text) && 0)
    const onBackgroundFailure = ({ during, error }) => during === 'renewal' && end(error.message)
    const backend = local({ folder: process.argv[1], leaseMs: 6000, onBackgroundFailure })
    const leadership = await createElection({ name: 'billing', backend }).campaign()
    setInterval(() => { try { for (;;) openSync('/dev/null') } catch {} }, 1)
    end(await leadership.lost)`
  const node = [process.execPath, '--input-type=module', '--eval', program, folder]
  const { stdout } = await promisify(execFile)('sh', ['-c', 'ulimit -n 200; exec "$@"', 'sh', ...node])
  expect(stdout).toContain('EMFILE')
})
