/** The interface of a command, and its description for `--help`. */
import type { Environment, Flags } from './config.ts'
import type { SettingKey } from './settings.ts'
import type { SignalInbox } from '../terminal/signals.ts'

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

/** With its value as `--help` shows it, such as `--wait <duration>`. */
export type Flag = readonly [flag: string, help: string]

export interface CommandSpec {
  /** As commander writes it, with operands: `observe <name>`. */
  readonly usage: string
  readonly summary: string
  readonly settings: readonly SettingKey[]
  readonly extra: readonly Flag[]
  readonly examples: readonly string[]
  /** Imports the command. */
  load(): Promise<CommandAction>
}
