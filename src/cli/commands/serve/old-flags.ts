/** The flags of the retired leader-elector sidecar, for `--compat leader-elector`. */
import { hostname } from 'node:os'
import type { CommandContext, Flag } from '../../config/command.ts'
import type { ConfigFile } from '../../config/config-file.ts'
import { flagKey, variableOf } from '../../config/variables.ts'
import { UsageError } from '../../terminal/exit-codes.ts'
import { durationMs } from '../../../input/duration.ts'

export const oldFlags: readonly Flag[] = [
  ['--election <name>', 'with --compat leader-elector: the name of the election'],
  ['--election-namespace <namespace>', 'with --compat leader-elector: its namespace (default: default)'],
  ['--ttl <duration>', 'with --compat leader-elector: the lease (default: 10s)'],
  [
    '--use-cluster-credentials [bool]',
    'with --compat leader-elector: no effect, a pod uses its service account anyway',
  ],
]

/** Translates them into flags of `serve`. @throws UsageError */
export function translateOldFlags(
  context: CommandContext,
  inFile: ConfigFile['values'] = {},
): CommandContext {
  const { flags, env, operands } = context
  const isSet = (flag: string, variable = variableOf(flag)): boolean =>
    flags[flagKey(flag)] !== undefined || (env[variable] ?? '') !== ''
  const [first] = ['--election', '--election-namespace', '--ttl'].filter(
    (flag) => flags[flagKey(flag)] !== undefined,
  )
  if ((flags['compat'] ?? (env['MANDATE_COMPAT'] || inFile.compat)) !== 'leader-elector') {
    if (first === undefined) return withElection(context)
    throw new UsageError(
      `${first} is a flag of the old sidecar: add --compat leader-elector, or write NAME and --backend`,
    )
  }
  const { election = operands[0], electionNamespace, ttl } = flags
  if (operands[0] !== undefined && election !== operands[0])
    throw new UsageError(`the election is named twice: ${operands[0]}, and --election ${String(election)}`)
  const hasBackend = isSet('--backend') || isSet('--config')
  if (hasBackend && electionNamespace !== undefined)
    throw new UsageError(
      '--election-namespace names a namespace, and so does the backend: leave one of them out',
    )
  const lease = ttl === undefined ? '10s' : `${goDuration(String(ttl))}ms`
  return withElection({
    ...context,
    operands: election === undefined ? [] : [String(election)],
    flags: {
      ...flags,
      compat: 'leader-elector',
      ...(!hasBackend && { backend: `k8s://${encodeURIComponent(String(electionNamespace ?? 'default'))}` }),
      // Programs compare the answered name with the name of their own host.
      ...(!isSet('--id', 'MANDATE_CANDIDATE_ID') && inFile.id === undefined && { id: hostname() }),
      ...((ttl !== undefined || !(hasBackend || isSet('--lease'))) && { lease }),
    },
  })
}

function withElection(context: CommandContext): CommandContext {
  if (context.operands.length > 0) return context
  throw new UsageError(
    'which election? Write: mandate serve NAME (with --compat leader-elector also: --election NAME)',
  )
}

/** In ms, of a duration as Go writes it: `10s`, `1m30s`, `1.5s`. @throws UsageError */
function goDuration(text: string): number {
  const value = durationMs(text) ?? 0
  if (value > 0) return Math.round(value)
  throw new UsageError(`--ttl: '${text}' is not a duration: write it as 10s or 1m30s`)
}
