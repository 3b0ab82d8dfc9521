/**
 * Decides when a `timeout` gets the signal of a stop. It moves itself and its worker into a process group of their own,
 * so both miss the signal that the command's group receives.
 */
import type { Member } from './process-group.ts'
import { ignores, isShell, type ProcessFacts } from './process-search.ts'

export const isTimeout = ({ pid, name, group }: Member): boolean => name === 'timeout' && group === pid

/**
 * Whether nobody else is going to signal this `timeout`. Either its parent has ended, or it is a shell that only waits
 * for it, and runs its trap afterwards. `parent` is undefined unless it is one of the command's processes.
 */
export function isLeftToUs(
  parent: ProcessFacts | undefined,
  signal: NodeJS.Signals,
  busyShells: ReadonlySet<number>,
): boolean {
  if (parent === undefined) return true
  return isShell(parent) && parent.isSleeping && !ignores(parent, signal) && !busyShells.has(parent.pid)
}
