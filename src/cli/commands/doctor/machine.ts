/** Checks of this machine. */
import { readFile } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { isMandateError } from '../../../errors.ts'
import { drainFolder, isMachineDrained } from '../../../system/drain-folder.ts'
import { bad, failed, good } from '../../reporting/check.ts'
import type { Check } from '../../reporting/check.ts'
import type { Environment } from '../../config/read-settings.ts'

/** A larger change within a second is a step, because slewing moves a clock by at most 0.5 ms per second. */
const CLOCK_STEP_MS = 5
const WATCH_MS = 1000
const READINGS = 20
/** Each connection needs a file descriptor, and a process may have thousands of clients. */
const DESCRIPTORS_MIN = 1024

/** Watches the wall clock for a second to see whether another program steps it. */
export async function clock(): Promise<Check> {
  const before = clockOffsetMs()
  await pause(WATCH_MS)
  const movedMs = Math.round(clockOffsetMs() - before)
  if (Math.abs(movedMs) <= CLOCK_STEP_MS) return good('clock', 'it runs evenly')
  const fix = 'let one time service set the clock, in small steps: a jump forward ends leaderships'
  return bad('clock', `it jumped by ${movedMs} ms within a second`, fix)
}

/**
 * Returns how far the wall clock is ahead of the monotonic one. It uses the fastest of several readings, so that a
 * pause of this process does not look like a step.
 */
export function clockOffsetMs(wallMs = () => Date.now(), steadyMs = () => performance.now()): number {
  let best = { offsetMs: 0, tookMs: Infinity }
  for (let reading = 0; reading < READINGS; reading++) {
    const startMs = steadyMs()
    const offsetMs = wallMs() - startMs
    const tookMs = steadyMs() - startMs
    if (tookMs < best.tookMs) best = { offsetMs, tookMs }
  }
  return best.offsetMs
}

/** Replicas whose data disagree about a zone run its jobs at different times, and so twice. Bun and Deno may not tell. */
export function timeZones(version = process.versions['tz']): Check {
  const found =
    version === undefined ? 'this runtime does not tell the version of its data' : `data of ${version}`
  return good('time zones', `${found}; all replicas with cron jobs should have the same`)
}

export async function descriptors(): Promise<Check | undefined> {
  // Only Linux has this file.
  const limits = await readFile('/proc/self/limits', 'utf8').catch(() => '')
  const limit = /^Max open files\s+(\d+)/m.exec(limits)?.[1]
  if (limit === undefined) return undefined
  const found = `a process may open ${limit} files`
  if (Number(limit) >= DESCRIPTORS_MIN) return good('descriptors', found)
  return bad('descriptors', found, 'raise the limit to 4096 or more: ulimit -n, or LimitNOFILE= in a unit')
}

export function drained(env: Environment): Check {
  try {
    if (!isMachineDrained(drainFolder(env))) return good('drain', 'this machine is not drained')
  } catch (error) {
    const fix = isMandateError(error)
      ? 'set MANDATE_DRAIN_FOLDER to an absolute path, here and for every candidate'
      : 'let this user, and that of every candidate, access the parent directories of the drain folder'
    return failed('drain', error, fix)
  }
  return bad('drain', 'this machine is drained, so its candidates wait', 'when you are done: mandate undrain')
}
