/**
 * Every process of one run of the command: its process group, and on Linux also its session and those that have left it
 * by setsid(). The latter are found by the variables of the leadership in /proc/PID/environ, so not if they have
 * changed their environment or run as another user.
 */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { leadershipVariables } from '../../config/variables.ts'
import { groupGone, groupRuns, isLiveMember, signalGroup } from './process-group.ts'
import { isTimeoutOfShell, processesWith } from './process-search.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** A fork has the environment of its parent until it becomes the command, so it is looked for several times. */
const LOOKS_FOR_UNREPORTED = 5
const PAUSE_MS = 20

/** For our own processes: inside of another `run`, its guard must not take them for its command's. */
export function unmarked(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const names: readonly string[] = leadershipVariables
  return Object.fromEntries(Object.entries(env).filter(([name]) => !names.includes(name)))
}

export class ProcessTree {
  readonly pgid: number
  readonly #marks: readonly string[]
  readonly #startedBefore = processesStarted()
  /** By signal: the newest process id when the group got it. */
  readonly #lastPidAt = new Map<NodeJS.Signals, number>()
  /** The pids of the `timeout` processes that were signalled. Each has signalled its own group. */
  #stoppedTimeouts: readonly number[] = []
  #isKilled = false
  #killStrays: NodeJS.Timeout | undefined

  /** `env`: the environment of the command. */
  constructor(pgid: number, env: Environment) {
    this.pgid = pgid
    this.#marks = marksOf(env)
  }

  get isKilled(): boolean {
    return this.#isKilled
  }

  signalGroup(signal: NodeJS.Signals): void {
    this.#lastPidAt.set(signal, lastPid())
    signalGroup(this.pgid, signal)
  }

  signalAll(signal: NodeJS.Signals): void {
    signalGroup(this.pgid, signal)
    this.signalStrays(signal)
  }

  /** Skips groups that were signalled already, because many programs exit at once on a second signal. */
  signalStrays(signal: NodeJS.Signals): void {
    const groups = [this.pgid, ...this.#stoppedTimeouts]
    const strays = this.#all().filter((pid) => !groups.some((pgid) => isLiveMember(pid, pgid)))
    signalEach(strays, signal)
  }

  /**
   * Signals each `timeout` that missed the group's signal, because a shell runs its trap only when that program has
   * ended. `timeout` passes on only the first signal of a kind. One that was started later may belong to the trap.
   */
  signalTimeouts(signal: NodeJS.Signals): void {
    const [before, now] = [this.#lastPidAt.get(signal) ?? Number.NaN, lastPid()]
    const isLater = (pid: number): boolean =>
      before <= now ? pid > before && pid <= now : pid > before || pid <= now
    this.#stoppedTimeouts = this.#all().filter((pid) => !isLater(pid) && isTimeoutOfShell(pid))
    signalEach(this.#stoppedTimeouts, signal)
  }

  /** Kills the group at once, and the others when the group has ended, or a moment later if that takes long. */
  kill(): void {
    this.#isKilled = true
    signalGroup(this.pgid, 'SIGKILL')
    clearTimeout(this.#killStrays)
    this.#killStrays = setTimeout(() => signalEach(this.#all(), 'SIGKILL'), PAUSE_MS).unref()
  }

  /** Whether no process is left. It reads about every younger process of the machine, which takes some ms for a hundred. */
  isGone(): boolean {
    return !groupRuns(this.pgid) && this.#strays().length === 0
  }

  /** Resolves when no process is left. After `kill()` it kills what it finds. */
  async gone(): Promise<void> {
    for (;;) {
      await groupGone(this.pgid)
      const strays = this.#strays()
      if (strays.length === 0) return
      if (this.#isKilled) signalEach(strays, 'SIGKILL')
      await sleep(this.#isKilled ? 2 : PAUSE_MS)
    }
  }

  /** Called after the end of the group, whose members could start more processes. */
  #strays(): readonly number[] {
    const strays = this.#all()
    // The next run of the command under the same leadership has the same variables, and must live.
    if (strays.length === 0) clearTimeout(this.#killStrays)
    return strays
  }

  #all(): readonly number[] {
    // Linux counts process ids up to a limit, and then begins again. Until then, whatever the command has started has a
    // higher id than the command. Half of the way is left as a margin, because the count is read a little later.
    const started = processesStarted() - this.#startedBefore
    const areFew = started < (numberIn('/proc/sys/kernel/pid_max', /\d+/) - this.pgid) / 2
    // Linux skips ids that are in use, so the ids may wrap around after only a few new processes.
    const isInOrder = areFew && lastPid() >= this.pgid
    return marked(this.#marks, isInOrder ? this.pgid : 0, this.pgid)
  }
}

/** Since the machine has started. Threads count too. NaN in a sandbox that does not count them, such as gVisor: it shows 0. */
function processesStarted(): number {
  return numberIn('/proc/stat', /(?<=^processes )[1-9]\d*/m)
}

/** The id of the newest process. Ids wrap around at a limit. */
const lastPid = (): number => numberIn('/proc/sys/kernel/ns_last_pid', /\d+/)

/** NaN if the file cannot be read, or has no such number. */
function numberIn(file: string, digits: RegExp): number {
  try {
    return Number(digits.exec(readFileSync(file, 'latin1'))?.[0])
  } catch {
    return Number.NaN
  }
}

/** Kills a command whose guard died between starting it and reporting its pid. */
export async function killUnreported(env: Environment): Promise<void> {
  for (let look = 0; look < LOOKS_FOR_UNREPORTED; look++) {
    for (const pid of marked(marksOf(env))) {
      if (signalGroup(pid, 'SIGKILL') === 'sent') await groupGone(pid)
      else signalEach([pid], 'SIGKILL')
    }
    await sleep(PAUSE_MS)
  }
}

function marksOf(env: Environment): readonly string[] {
  return leadershipVariables.flatMap((name) => (env[name] === undefined ? [] : `${name}=${env[name]}`))
}

function marked(marks: readonly string[], lowestPid = 0, session?: number): readonly number[] {
  // With fewer variables this would find processes of other leaderships.
  return process.platform !== 'linux' || marks.length < 3 ? [] : processesWith(marks, lowestPid, session)
}

function signalEach(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal)
    } catch {
      // It has ended since it was found.
    }
  }
}
