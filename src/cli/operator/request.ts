/** The arguments of `mandate resign` and `mandate transfer`. */
import type { CommandContext } from '../config/command.ts'
import { invalidConfiguration, resolveConfig } from '../config/config.ts'
import { checkElectionName } from '../config/election-name.ts'
import { UsageError } from '../terminal/exit-codes.ts'
import { flagReader } from '../config/flag-reader.ts'

export interface OperatorCommand {
  readonly command: 'resign' | 'transfer'
  readonly election: string
  /** Null: the next candidate in line. */
  readonly wanted: string | null
  /** Refuse if the leader has another token. */
  readonly ifToken: bigint | null
  readonly waitMs: number
}

/** Enough for a command to stop within its grace, and for a session to find another peer. */
export const defaultWaitMs = 10_000

/** @throws INVALID_NAME, INVALID_OPTIONS, a UsageError */
export async function operatorCommand(
  command: OperatorCommand['command'],
  context: CommandContext,
): Promise<OperatorCommand> {
  const [election = ''] = context.operands
  checkElectionName(election)
  const flags = flagReader(context)
  const wanted = command === 'resign' ? null : flags.read('to', (text) => text, '')
  const ifToken = flags.read<{ readonly token: bigint } | null>('if-token', readToken, null)?.token ?? null
  if (wanted === '') flags.problems.push(`say who shall lead: mandate transfer ${election} --to <id>`)
  const { value, source } = (await resolveConfig(context)).wait
  // In a file, `wait` is a setting of `run`.
  const waitMs = source.startsWith('file') || value === undefined ? defaultWaitMs : value
  if (flags.problems.length > 0) throw new UsageError(flags.problems.join('\n'))
  if (waitMs === 0) throw invalidConfiguration(['wait is 0: it would always give up. Write at least 1s.'])
  return { command, election, wanted, ifToken, waitMs }
}

export function readToken(text: string): { readonly token: bigint } | string {
  return /^\d{1,39}$/.test(text)
    ? { token: BigInt(text) }
    : `'${text}' is no token: write it as \`mandate status\` shows it`
}
