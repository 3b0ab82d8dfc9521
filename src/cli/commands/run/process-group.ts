/**
 * Operations on a process group, whose id is the pid of its first leader. The kernel does not reuse that id while the
 * group has a member, so it is safe to signal the group until it has ended, but not afterwards.
 */
import { readdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { statOf } from './process-search.ts'
import { orUndefined } from '../../../system/or-undefined.ts'

type Delivery = 'sent' | 'gone' | 'denied'

/** Returns `denied` if all members run as another user, for example through sudo or setuid. */
export function signalGroup(pgid: number, signal: NodeJS.Signals | 0): Delivery {
  return send(-pgid, signal)
}

function send(target: number, signal: NodeJS.Signals | 0): Delivery {
  try {
    process.kill(target, signal)
    return 'sent'
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH' ? 'gone' : 'denied'
  }
}

/** Returns false if every member is dead, including zombies that have not been reaped. */
export function groupRuns(pgid: number): boolean {
  return signalGroup(pgid, 0) !== 'gone' && !hasOnlyZombies(pgid)
}

/** Resolves when no member of the group can run any more. */
export async function groupGone(pgid: number): Promise<void> {
  for (let round = 0; signalGroup(pgid, 0) !== 'gone'; round++) {
    // A zombie counts as a member until it is reaped, which may never happen in a container. Searching for zombies is
    // slow, so it starts only once one is likely.
    if (round >= 10 && round % 10 === 0 && hasOnlyZombies(pgid)) return
    await sleep(round < 20 ? 2 : 10)
  }
}

/** Returns the pid of a running group member that this process has no permission to signal. Needs /proc. */
export function unkillableMember(pgid: number): number | undefined {
  return orUndefined(allPids)?.find((pid) => send(pid, 0) === 'denied' && isLiveMember(pid, pgid))
}

const allPids = (): readonly number[] => readdirSync('/proc').map(Number).filter(Number.isInteger)

function hasOnlyZombies(pgid: number): boolean {
  if (process.platform !== 'linux') return false
  return !allPids().some((pid) => isLiveMember(pid, pgid))
}

export function isLiveMember(pid: number, pgid: number): boolean {
  try {
    const [state, , group] = statOf(pid)
    return Number(group) === pgid && state !== 'Z' && state !== 'X'
  } catch {
    return false
  }
}
