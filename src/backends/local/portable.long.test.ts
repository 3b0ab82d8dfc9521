/** The contract tests of `local()` as it works on macOS and Windows, with real files and virtual time. */
import { mkdtempSync, rmSync } from 'node:fs'
import type * as Files from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { vi } from 'vitest'
import { skip } from '../../../test/conformance/any-store.ts'
import { playConformance } from '../../../test/conformance/play.ts'
import { mortalClock, type MortalClock } from '../../../test/integration/mortal-clock.ts'
import { pretendPlatform } from '../../../test/support/platform.ts'
import type { Backend } from '../../contract/backend.ts'
import { recordStoreCapabilities } from '../../runtime/record-store/define-record-store.ts'
import type { ConformanceWorld } from '../../testing/conformance.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { local } from '../local.ts'

/** Node.js does not list a pending `readFile` or `writeFile` among its active resources, so they are counted here. */
const files = vi.hoisted(() => ({ pending: 0 }))
vi.mock('node:fs/promises', async (load) => {
  const real = await load<typeof Files>()
  const counted =
    (call: (...args: never[]) => Promise<unknown>) =>
    (...args: never[]) => {
      files.pending++
      return call(...args).finally(() => files.pending--)
    }
  return { ...real, readFile: counted(real.readFile), writeFile: counted(real.writeFile) }
})

const LEASE_MS = 1000
const STEP_MS = 20

const noLine = 'there is no network between a process and its files'
const absent = {
  restartArbiter: 'files need no server',
  disconnect: noLine,
  loseNextReply: noLine,
  delayReplies: noLine,
  evidence: 'it frees an election by expiry alone',
}

playConformance(
  {
    name: 'local outside Linux',
    capabilities: recordStoreCapabilities,
    absent,
    skip,
    leaseMs: LEASE_MS,
    create: async () => world(),
  },
  [
    'no restartArbiter here: files need no server',
    ...['disconnect', 'loseNextReply', 'delayReplies'].map((hook) => `no ${hook} here: ${noLine}`),
    ...new Set(skip.map(({ reason }) => reason)),
  ],
)

function world(): ConformanceWorld {
  pretendPlatform('darwin')
  const folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
  const clock = manualClock()
  const clocks = new Map<Backend, MortalClock>()

  /** Time stands still while a file is read or written, so that a slow disk costs no lease. */
  async function settle(condition: () => boolean, withinMs: number): Promise<boolean> {
    const endMs = clock.trueMs() + withinMs
    for (let stepMs = 0; ; stepMs = Math.min(STEP_MS, endMs - clock.trueMs())) {
      await clock.advanceAsync(stepMs)
      await filesAreIdle()
      if (condition()) return true
      if (clock.trueMs() >= endMs) return false
    }
  }

  return {
    candidate: async (id) => {
      const own = mortalClock(clock.sibling())
      const backend = local({ folder, clock: own, leaseMs: LEASE_MS })
      clocks.set(backend, own)
      return Object.assign(backend, { defaultCandidateId: id })
    },
    settle,
    advance: async (ms) => void (await settle(() => false, ms)),
    crash: (backend) => {
      clocks.get(backend)?.stop()
      clocks.delete(backend)
    },
    openHandles: () =>
      [...clocks.values()].flatMap((own) => (own.pending() === 0 ? [] : [`${own.pending()} timers`])),
    close: async () => {
      await filesAreIdle()
      rmSync(folder, { recursive: true })
    },
  }
}

async function filesAreIdle(): Promise<void> {
  const isBusy = () => process.getActiveResourcesInfo().some((type) => /^FSReq|CloseReq$/.test(type))
  while (files.pending > 0 || isBusy()) await sleep(1)
}
