/** The flags of the retired leader-elector sidecar, for `--compat leader-elector`. */
import { hostname } from 'node:os'
import type { CommandContext } from '../../config/command.ts'
import type { ConfigFile } from '../../config/config-file.ts'
import { flagName } from '../../config/variables.ts'
import { UsageError } from '../../terminal/exit-codes.ts'
import { durationMs } from '../../../input/duration.ts'
import { anyText, type Setting, type SettingTable } from '../../config/setting.ts'
import { givenText } from '../../config/read-settings.ts'
import { settingsOf } from '../../config/config.ts'
import { commonSettings } from '../../config/common-settings.ts'
import { settings } from '../../config/settings.ts'

export const oldFlags = {
  election: {
    flag: '--election <name>',
    help: 'with --compat leader-elector: the name of the election',
    variable: null,
    ...anyText,
  },
  electionNamespace: {
    flag: '--election-namespace <namespace>',
    help: 'with --compat leader-elector: its namespace (default: default)',
    variable: null,
    ...anyText,
  },
  ttl: {
    flag: '--ttl <duration>',
    help: 'with --compat leader-elector: the lease (default: 10s)',
    variable: null,
    ...anyText,
  },
  useClusterCredentials: {
    flag: '--use-cluster-credentials [bool]',
    help: 'with --compat leader-elector: ignored, because a pod always uses its service account',
    variable: null,
    ...anyText,
  },
} satisfies SettingTable

/** Translates the old sidecar's flags into those of `serve`. @throws UsageError */
export function translateOldFlags(
  context: CommandContext,
  inFile: ConfigFile['values'] = {},
): CommandContext {
  const { flags, operands } = context
  const isSet = (setting: Setting): boolean => givenText(setting, context) !== undefined
  const first = [oldFlags.election, oldFlags.electionNamespace, oldFlags.ttl].find(isSet)
  if ((givenText(settings.compat, context)?.value ?? inFile.compat) !== 'leader-elector') {
    if (first === undefined) return context
    throw new UsageError(
      `${flagName(first.flag)} is a flag of the old sidecar: add --compat leader-elector, or write NAME and --backend`,
    )
  }
  const { election = operands[0], electionNamespace, ttl } = settingsOf(oldFlags, context)
  if (operands[0] !== undefined && election !== operands[0])
    throw new UsageError(`the election is specified twice: ${operands[0]}, and --election ${election}`)
  const hasBackend = isSet(commonSettings.backend) || isSet(commonSettings.config)
  if (hasBackend && electionNamespace !== undefined)
    throw new UsageError(
      '--election-namespace names a namespace, and so does the backend: leave one of them out',
    )
  const lease = ttl === undefined ? '10s' : `${goDuration(ttl)}ms`
  return withElection({
    ...context,
    operands: election === undefined ? [] : [election],
    flags: {
      ...flags,
      compat: 'leader-elector',
      ...(!hasBackend && { backend: `k8s://${encodeURIComponent(electionNamespace ?? 'default')}` }),
      // Programs compare the leader's name in the response with their own host name.
      ...(!isSet(settings.id) && inFile.id === undefined && { id: hostname() }),
      ...((ttl !== undefined || !(hasBackend || isSet(settings.lease))) && { lease }),
    },
  })
}

function withElection(context: CommandContext): CommandContext {
  if (context.operands.length > 0) return context
  throw missingElection()
}

export function missingElection(): UsageError {
  return new UsageError(
    'which election? Write: mandate serve NAME (with --compat leader-elector also: --election NAME)',
  )
}

/** Parses a duration in Go's syntax, such as `10s`, `1m30s` or `1.5s`, into ms. @throws UsageError */
function goDuration(text: string): number {
  const value = durationMs(text) ?? 0
  if (value > 0) return Math.round(value)
  throw new UsageError(`--ttl: '${text}' is not a duration: write it as 10s or 1m30s`)
}
