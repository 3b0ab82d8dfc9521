/**
 * The messages between `run` and its guard. A deadline has two clocks: CLOCK_MONOTONIC (`process.hrtime.bigint()`), which all
 * processes of a machine share, and the time since boot, which also counts while the machine is suspended.
 */
import { uptime } from 'node:os'
import type { SessionTicket } from '../../../contract/backend.ts'
import { otherRuntime } from '../../../system/other-runtime.ts'
import type { BackendDescription } from '../../../url/description.ts'

export interface Deadline {
  /** Digits, because JSON has no bigint. */
  readonly monotonicNs: string
  readonly bootMs: number
}

export interface CommandLine {
  readonly file: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
}

/** How to release the session after both the supervisor and the command have died. */
export interface ReleasePlan {
  readonly backend: BackendDescription
  readonly ticket: SessionTicket
  /** After this time there is nothing left to release. */
  readonly leaseMs: number
}

export type ToGuard =
  | { readonly type: 'start'; readonly command: CommandLine; readonly deadline: Deadline }
  /** Replaces the deadline before. It is earlier than that if the command was asked to stop. */
  | { readonly type: 'deadline'; readonly deadline: Deadline }
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals }
  /** For the processes outside of the command's group, which has had this signal. */
  | { readonly type: 'signal-strays'; readonly signal: NodeJS.Signals }
  | { readonly type: 'plan'; readonly plan: ReleasePlan }
  /** Ends the guard, which kills and releases nothing. */
  | { readonly type: 'end' }

export type FromGuard =
  | { readonly type: 'ready' }
  | { readonly type: 'started'; readonly pid: number }
  /** `code` is the name of an errno, or LATE if the deadline was past before the command could start. */
  | { readonly type: 'failed'; readonly code: string; readonly message: string }
  /** Answers each deadline. */
  | { readonly type: 'alive' }
  /** The deadline has passed, and the group was sent SIGKILL. `survivor`: a member that may not be signalled. */
  | { readonly type: 'killed'; readonly survivor?: number | undefined }
  /** A member of the running group may not be signalled. */
  | { readonly type: 'unkillable'; readonly pid: number }
  /** The command has ended. `leftover`: processes that it has started still run. */
  | {
      readonly type: 'exited'
      readonly code: number | null
      readonly signal: NodeJS.Signals | null
      readonly leftover: boolean
    }
  /** No process of the command runs any more. */
  | { readonly type: 'gone' }

/** `delayMs` after `from`, which must be read before the delay is computed. */
export function deadlineAfter(from: ReturnType<typeof readClocks>, delayMs: number): Deadline {
  const delayNs = BigInt(Math.floor(delayMs * 1e6))
  return { monotonicNs: String(from.monotonicNs + delayNs), bootMs: from.bootMs + delayMs }
}

/** Call it before asking how much of a lease remains. Then a pause in between makes a deadline too early, never too late. */
export function readClocks(): { readonly monotonicNs: bigint; readonly bootMs: number } {
  return { monotonicNs: process.hrtime.bigint(), bootMs: sharedMs() }
}

/**
 * Bun and Deno round the time since boot to seconds, and count `hrtime` from the start of each process, which makes the
 * guard's run behind. There the wall clock is the only precise one that both processes share.
 */
function sharedMs(): number {
  return otherRuntime() === undefined ? uptime() * 1000 : Date.now()
}

/** The time since boot moves in steps of 10 ms, and is read a little later. */
const BOOT_SLACK_MS = 20

/** In ms; negative if the deadline is past by one of the clocks. */
export function remainingUntil(deadline: Deadline): number {
  const monotonicMs = Number(BigInt(deadline.monotonicNs) - process.hrtime.bigint()) / 1e6
  const slackMs = otherRuntime() === undefined ? BOOT_SLACK_MS : 0
  return Math.min(monotonicMs, deadline.bootMs + slackMs - sharedMs())
}
