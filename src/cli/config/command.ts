/** The interface of a command, and its description for `--help`. */
import type { SignalInbox } from '../terminal/signals.ts'
import type { Environment, Flags } from './read-settings.ts'
import type { Setting } from './setting.ts'

export interface CommandContext {
  readonly flags: Flags
  /** Positional arguments. Their number was checked. */
  readonly operands: readonly string[]
  /** The words after `--`, for `run`. */
  readonly wrapped: readonly string[]
  /** The values of our variables have no blanks or line breaks around them. */
  readonly env: Environment
  readonly cwd: string
  /** Warnings about variables, for commands with a log of their own. */
  readonly warnings?: readonly string[]
  /** Adds a warning after the command has started, such as one about its configuration file. */
  readonly warn?: (warning: string) => void
  /** For `run`: has caught signals since the start of the process. */
  readonly inbox: SignalInbox | undefined
}

/** Gives the exit code. */
export type CommandAction = (context: CommandContext) => Promise<number>

export interface CommandSpec {
  /** As commander writes it, with operands: `observe <name>`. */
  readonly usage: string
  readonly summary: string
  /** Its first operand is the name of an election. */
  readonly takesElection?: true
  /** It runs a candidate, and writes warnings to a log of its own, which may be JSON. */
  readonly campaigns?: true
  readonly settings: readonly Setting[]
  readonly examples: readonly string[]
  /** Imports the command. */
  load(): Promise<CommandAction>
}
