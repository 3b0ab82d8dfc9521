/** How readers name the loops and spreads of an application, and how long they excuse one that nobody runs. */
import type { Member } from '../contract/members.ts'
import { printable } from '../input/control-characters.ts'
import { roughDuration } from '../input/duration.ts'
import { jobCommand } from '../jobs/format/names.ts'

/** As long as a job may wait for a replica, so that a deploy which stops before it starts raises no alarm. */
const GRACE_MS = 120_000

export interface ListedMember extends Member {
  /** As given to `createMandate`. */
  readonly application: string
}

export function memberStoredAs(
  members: readonly ListedMember[],
  kind: Member['kind'],
  storedName: string,
): ListedMember | undefined {
  return members.find((member) => member.kind === kind && member.storedName === storedName)
}

/** `stoppedAt` comes from another machine's clock, and one that runs fast must not hide an outage for long. */
export function hasJustStopped(stoppedAt: number | undefined, nowMs: number): boolean {
  return stoppedAt !== undefined && Math.abs(nowMs - stoppedAt) < GRACE_MS
}

/** Continues a sentence about a loop or a spread that nobody runs. */
export function whyNotRun(stoppedAt: number | undefined, nowMs: number): string {
  if (stoppedAt === undefined) return 'is not run by any replica'
  return `was stopped ${roughDuration(Math.max(0, nowMs - stoppedAt))} ago, and the application has not started it since`
}

export function forgetting({ kind, name, application }: ListedMember) {
  return {
    advice: `If the ${kind} is retired, forget it:`,
    command: printable(jobCommand('forget', application, name)),
  }
}
