/** Errors for people: the cause first, then what to do. */
import { TABLE_DROPPED } from '../../backends/database/sql-failure.ts'
import { isMandateError } from '../../errors.ts'
import type { MandateErrorCode } from '../../errors.ts'
import { printable } from '../../input/control-characters.ts'
import { UsageError } from '../terminal/exit-codes.ts'
import { isOtherCluster } from '../config/pitfalls.ts'
import { readable } from '../terminal/error-text.ts'
import { hideSecrets } from '../../input/secrets.ts'

/** A fix that always applies to a code. Messages name what is special about a case. */
const fixes: { readonly [Code in MandateErrorCode]?: string } = {
  DUPLICATE_ID: 'give every process its own --id, or wait until the other one has ended',
  CLUSTER_MISMATCH:
    'use the same engine, peers and cluster, in --backend, for every process of one cluster; a data folder belongs to one',
  INSECURE_LISTENER: 'listen on 127.0.0.1, or spell out that it is insecure in a network that you trust',
  ADDRESS_IN_USE: 'end the process that listens there, or choose another port (for a peer: in every URL)',
  DATA_DIR_IN_USE:
    'end that process, or give this one its own --data; a second job or an observer beside a peer needs neither --self nor --data, and with discover no expect',
  DISK_FULL: 'free some space, then start this again; if this is a peer, the others go on without it',
  BACKEND_UNAVAILABLE:
    'check that what --backend names runs and can be reached from here, and that a cluster has its majority; with TLS, check its settings on both sides',
  TIMEOUT:
    'check that a majority of the peers runs (mandate status), or that the store is not locked or overloaded',
  UNAUTHORIZED: 'check the credentials this backend reads from its variables or files',
  FORBIDDEN: 'give these credentials the rights that this backend needs',
  PROTOCOL_ERROR: 'check that the address is that of the backend, and that peers have the same version',
  INTERNAL:
    'if the lines above name a problem of this machine, solve it; otherwise this is a defect of Mandate: please report it with them',
}

/** Causes of BACKEND_UNAVAILABLE that are not the network. The first match counts. */
const FIXES_BY_CAUSE: readonly (readonly [RegExp, string])[] = [
  [/this server is a replica/, 'give the address of the primary'],
  [/this server only reads/, 'give the address of the primary, and a login that may write there'],
  [/ENOSPC|memory of Redis is full/, 'free some space'],
  [/the folder .* cannot be used/, 'check the folder and its disk'],
  [/a file that the URL names/, 'check the path of the file, and who may read it'],
  [/the client certificate or its key/, 'correct the user in the kubeconfig'],
  [/certificate is not yet valid/, 'check the clock of this machine'],
  [/an open transaction holds/, 'end that transaction, or wait for it'],
  [/belongs to no candidate/, 'keep other data out of the keys of an election'],
  [/ refuses it: |etcd cannot serve/, 'the server can be reached: look at its answer, and at its log'],
  [/^createBackend of .* has failed/, 'check this module, and the address and credentials that it uses'],
]

/** What to say of a backend that has this problem. */
export function troubleOf(problem: unknown): string {
  return FIXES_BY_CAUSE.some(([cause]) => cause.test(String(problem))) ? 'cannot be used' : 'does not answer'
}

/** Refusals of Kubernetes that no right prevents. */
const BY_POLICY = /exceeded quota|is being terminated|denied (the )?request/

/** The fix for every error of this kind. */
export function fixOf(error: unknown): string | undefined {
  if (isMandateError(error, 'BACKEND_UNAVAILABLE')) {
    const text = [error.message, ...causesOf(error)].join('\n')
    for (const [cause, fix] of FIXES_BY_CAUSE) if (cause.test(text)) return fix
  }
  if (isMandateError(error, 'FORBIDDEN') && BY_POLICY.test(error.message))
    return 'more rights do not help: remove the cause that the server names, or use another namespace'
  return isMandateError(error) && !error.message.endsWith(TABLE_DROPPED) ? fixes[error.code] : undefined
}

const otherList =
  'give all processes the same list of peers, letter by letter: `mandate status` says what differs'

const OTHER_CREDENTIALS = /no secret or certificate in common|only (that|this) side has `tls` or a secret/
const sameCredentials =
  'check the addresses, and give this command and the peers the same secret or certificates'

/** A peer that answered with a refusal is not down. */
function fixAfter(error: unknown, lines: readonly string[]): string | undefined {
  if (lines.some((line) => isOtherCluster(line) && !line.includes('the same `cluster`'))) return otherList
  if (!isMandateError(error, 'BACKEND_UNAVAILABLE')) return fixOf(error)
  // That message has its own fix.
  if (lines.some(isOtherCluster)) return undefined
  return lines.some((line) => OTHER_CREDENTIALS.test(line)) ? sameCredentials : fixOf(error)
}

/** The message, its causes and the fix. Only a defect has a stack. */
export function explain(error: unknown): string {
  const message = messageOf(error)
  const lines = [`mandate: ${message}`]
  const causes = causesOf(error).map(printable)
  // A message may end with the text of its cause.
  for (const [index, cause] of causes.entries())
    if (!(causes[index - 1] ?? message).endsWith(`: ${cause}`)) lines.push(`  because: ${cause}`)
  if (isMandateError(error, 'BACKEND_UNAVAILABLE')) {
    for (const { target, reason } of error.details.tried ?? [])
      lines.push(`  ${printable(`${target}: ${reason}`)}`)
  }
  const fix = fixAfter(error, lines)
  if (fix !== undefined) lines.push(`  fix: ${fix}`)
  if (!isMandateError(error) && !(error instanceof UsageError) && error instanceof Error) {
    lines.push(...stackOf(error).map(printable), `  fix: ${fixes.INTERNAL}`)
  }
  return hideSecrets(lines.join('\n'))
}

/**
 * Only messages about settings, the command line and missing rights may have several lines. All but the first are
 * indented, so that none looks like a message of its own.
 */
function messageOf(error: unknown): string {
  const text = readable(error)
  const hasLines = isMandateError(error, 'INVALID_OPTIONS') || isMandateError(error, 'FORBIDDEN')
  if (!(error instanceof UsageError) && !hasLines) return printable(text)
  return text
    .split('\n')
    .map((line, index) => (index === 0 || line.startsWith('  ') ? printable(line) : `  ${printable(line)}`))
    .join('\n')
}

/** The lines of the stack without the message. */
function stackOf(error: Error): string[] {
  return (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line))
}

function causesOf(error: unknown): string[] {
  const causes: string[] = []
  let next = error instanceof Error ? error.cause : undefined
  while (next !== undefined && causes.length < 4) {
    causes.push(readable(next))
    next = next instanceof Error ? next.cause : undefined
  }
  return causes
}
