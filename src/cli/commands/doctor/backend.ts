/** Checks of what arbitrates: a store, or the peers of a cluster. */
import type { Backend, BackgroundFailure, Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../backends/embedded/cluster-view.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'
import { isMandateError, type MandateError } from '../../../errors.ts'
import { createElection } from '../../../election/election.ts'
import type { Election } from '../../../election/election.ts'
import { version } from '../../../version.ts'
import type { BackendDescription } from '../../../url/description.ts'
import { refusalOfCandidates, reportOf } from '../../diagnosis/cluster-report.ts'
import type { PeerReport, StatusReport } from '../../diagnosis/cluster-report.ts'
import { tell } from '../../terminal/streams.ts'
import { statusOf } from '../../diagnosis/peer-lists.ts'
import { readable } from '../../terminal/error-text.ts'
import { ANSWER_LIMIT_MS, answerLimitOf, silence } from '../../diagnosis/read-only-backend.ts'
import { hasStatus } from '../../diagnosis/quorum-watch.ts'
import { bad, failed, good } from '../../diagnosis/check.ts'
import type { Check } from '../../diagnosis/check.ts'
import { peersCheck } from '../../diagnosis/peers.ts'
import { storeFacts } from './store-facts.ts'
import { TEST_ELECTION, type Terms } from './test-election.ts'

/** The share of the log's limit at which it is reported. */
const LOG_SHARE = 0.8
const HELD_ASK_MS = 1000
const LONG_LEASE_FIX =
  'a peer of a fixed list has no such limit: add its --self. Other replicas need a shorter lease, ' +
  'or this --lease on each `mandate peer` and each replica with `discover`'

/** Wins and resigns a test election. With a name, it only reads that election. */
export async function elects(
  backend: Backend<Guarantee>,
  name: string | undefined,
  servers: string,
  lastFailure: () => BackgroundFailure | undefined,
  terms: Terms = {},
): Promise<Check> {
  const election = createElection({ name: name ?? TEST_ELECTION, backend, logger: false, ...terms })
  const { leaseMs = backend.timing.leaseMs } = terms
  const limitMs = answerLimitOf(backend)
  const signal = AbortSignal.timeout(limitMs)
  const startMs = performance.now()
  const isQuiet = (): boolean => lastFailure()?.activity === 'await-lease'
  try {
    // With bully only the peers can win.
    const isOnlyRead = name !== undefined || (hasStatus(backend) && backend.engine === 'bully')
    if (isOnlyRead) await election.current({ signal })
    else await (await win(election, leaseMs, signal, isQuiet)).resign()
    const tookMs = Math.round(performance.now() - startMs)
    await election.close()
    // `resign()` and `close()` never reject. They may need other rights than a first win.
    const failure = lastFailure()
    if (failure?.activity === 'release' || failure?.activity === 'close-session')
      return failed('backend', failure.error)
    const done = isOnlyRead ? `'${election.name}' can be read` : 'a test election was won and released'
    // A store may elect, and still warn: of a pooler, for example. The peers of a cluster have their own check.
    const isWarned = failure !== undefined && !hasStatus(backend)
    const warning = isWarned ? `\nwarning of the backend: ${readable(failure.error)}` : ''
    return good('backend', `${done} in ${tookMs} ms${warning}`)
  } catch (error) {
    // A campaign outlasts failures, such as a full disk. So only its time limit ends it.
    const { error: cause } = lastFailure() ?? {}
    const isOutlasted = isMandateError(error, 'CANCELLED') && !hasStatus(backend)
    if (isOutlasted && cause !== undefined && !isMandateError(cause, 'INVALID_OPTIONS'))
      return failed('backend', cause)
    if (name === undefined && isMandateError(error, 'FORBIDDEN')) return forbiddenTest(error)
    if (hasStatus(backend) && isMandateError(error, 'LIMIT_EXCEEDED') && error.details.limit === 'leaseMs')
      return bad(
        'backend',
        `the lease has ${leaseMs} ms, and this cluster grants clients at most ${error.details.max}`,
        LONG_LEASE_FIX,
      )
    return failed('backend', reasonOf(error, limitMs, servers))
  } finally {
    await election.close()
  }
}

/** The job may have rights that the test lacks. etcd does not say which key it refuses. */
function forbiddenTest(error: MandateError<'FORBIDDEN'>): Check {
  const subject = `the test election '${TEST_ELECTION}' is forbidden`
  const fix = 'with rights for some elections only, name one: mandate doctor NAME'
  if (error.message.includes(TEST_ELECTION)) return bad('backend', `${subject}: ${error.details.reason}`, fix)
  const check = failed('backend', error)
  return error.message.startsWith('etcd') ? bad('backend', `${subject}: ${check.found}`, fix) : check
}

/** Waits a lease if an earlier `doctor` could not release the election, or if the store was just started. */
async function win(
  election: Election<Guarantee>,
  leaseMs: number,
  signal: AbortSignal,
  isQuiet: () => boolean,
): Promise<{ resign(): Promise<void> }> {
  try {
    return await election.campaign({ signal })
  } catch (error) {
    if (!isMandateError(error, 'CANCELLED')) throw error
    const state = await election.current({ signal: AbortSignal.timeout(HELD_ASK_MS) }).catch(() => undefined)
    if (state?.type !== 'led' && !isQuiet()) throw error
    const why = isQuiet() ? 'the server was just started' : 'an earlier test election is still held'
    tell(`${why}, so the test waits for up to a lease (${Math.ceil(leaseMs / 1000)} s)`)
    return election.campaign({ signal: AbortSignal.timeout(ANSWER_LIMIT_MS + leaseMs) })
  }
}

function reasonOf(error: unknown, limitMs: number, servers: string): unknown {
  try {
    return silence(error, limitMs, servers)
  } catch (refusal) {
    return refusal
  }
}

/** More than the seconds of an HTTP date, and of a slow answer. */
const CLOCK_OFF_MS = 5000

/** By store, the versions that are too old, and the fix. */
const TOO_OLD: Readonly<Record<string, readonly [RegExp, string]>> = {
  etcd: [
    /^3\.([0-3]\.|4\.([12]?\d|30)\b|5\.(\d|1[0-2])\b)/,
    'upgrade to 3.5.13 or 3.4.31: an older server can renew a lease that has ended',
  ],
  postgres: [/^(9|1[0-2])\./, 'upgrade to 13 or later'],
  mysql: [/^5\.(?!.*MariaDB)/, 'upgrade to MySQL 8 or later'],
}

export function versionCheck(store: string, told: string): Check {
  const [tooOld, fix = ''] = TOO_OLD[store] ?? []
  const found = `${store} ${told}`
  return tooOld?.test(told) === true ? bad('version', `${found} is too old`, fix) : good('version', found)
}

/** Returns no checks if the store reports nothing. `elects` shows whether it can be used. */
export async function storeChecks(description: BackendDescription): Promise<readonly Check[]> {
  const signal = AbortSignal.timeout(ANSWER_LIMIT_MS)
  // The SQL clients take no signal.
  const facts = await settledOrAborted(storeFacts(description, signal), signal).catch(() => undefined)
  const { version: told, wallMs = Number.NaN, missingNamespace, isLoginCached } = facts ?? {}
  const checks = told === undefined ? [] : [versionCheck(description.type, told)]
  if (missingNamespace !== undefined)
    checks.push(bad('namespace', `'${missingNamespace}' does not exist`, 'create it, or name another one'))
  if (isLoginCached === true) {
    const found = 'without TLS this login works only until the server restarts (caching_sha2_password)'
    checks.push(bad('login', found, 'add ssl={} to the URL: see docs/mysql.md'))
  }
  if (Number.isNaN(wallMs)) return checks
  const aheadS = Math.round((Date.now() - wallMs) / 1000)
  const found = `the clock of this machine is ${Math.abs(aheadS)} s ${aheadS < 0 ? 'behind' : 'ahead of'} that of ${description.type}`
  const fix = 'synchronise both clocks: certificates depend on them, and so do the leases of some stores'
  const isOff = Math.abs(aheadS) * 1000 > CLOCK_OFF_MS
  return [
    ...checks,
    isOff ? bad('store clock', found, fix) : good('store clock', 'it agrees with this machine'),
  ]
}

/** A status takes this many round trips: to connect, for TLS, to greet and to ask. */
const ROUND_TRIPS = 4
/** A follower of Raft also asks its leader, which confirms the quorum. */
const RAFT_ROUND_TRIPS = 6
const LOOKS = 3

export async function clusterChecks(
  backend: EmbeddedBackend<Guarantee>,
  heartbeatMs: number,
): Promise<{ readonly checks: readonly Check[]; readonly running: readonly string[] }> {
  let fastestMs = Infinity
  let view!: ClusterView
  for (let look = 0; look < LOOKS; look++) {
    const startMs = performance.now()
    view = await statusOf(backend, {})
    fastestMs = Math.min(fastestMs, performance.now() - startMs)
  }
  const report = reportOf(backend, view, undefined, Date.now())
  const { peers = [] } = report.cluster ?? {}
  // Otherwise the time-out of a silent peer, or of one that asks for a quorum, was measured.
  const isTimed =
    view.silent.length === 0 &&
    peers.every(({ reachable }) => reachable) &&
    view.answers.every(({ quorum }) => quorum)
  const roundTrips = backend.engine === 'raft' && peers.length > 1 ? RAFT_ROUND_TRIPS : ROUND_TRIPS
  const isSilent = !peers.some(({ reachable }) => reachable)
  const checks = [
    peersCheck(withMembers(view, peers)),
    ...(isTimed ? [timing(fastestMs / roundTrips, heartbeatMs)] : []),
    ...(isSilent ? [] : [logs(report), versions(peers)]),
  ]
  return { checks, running: view.answers.map(({ peer }) => peer) }
}

/** The list of this process may still name a peer that was removed. */
function withMembers(view: ClusterView, members: readonly PeerReport[]): ClusterView {
  const isMember = ({ peer }: { readonly peer: string }): boolean => members.some(({ id }) => id === peer)
  return { ...view, answers: view.answers.filter(isMember), silent: view.silent.filter(isMember) }
}

function timing(roundTripMs: number, heartbeatMs: number): Check {
  const found = `a round trip takes about ${roundTripMs.toFixed(1)} ms; the heartbeat is ${heartbeatMs} ms`
  return roundTripMs < heartbeatMs
    ? good('timing', found)
    : bad(
        'timing',
        found,
        'if peers or candidates are as far away as this command, use timing=calm or a longer heartbeat in all of them',
      )
}

function logs(report: StatusReport): Check {
  const fullShare = ({ logBytes, logBytesMax }: PeerReport): number =>
    (logBytes ?? 0) / (logBytesMax ?? Infinity)
  const full = report.cluster?.peers.filter((peer) => fullShare(peer) > LOG_SHARE).map(({ id }) => id) ?? []
  if (full.length === 0) return good('log', 'it is below its limit')
  const fix = 'end elections that nobody needs, or raise logBytesMax on all peers'
  return bad('log', refusalOfCandidates(report) ?? `it is nearly full on ${full.join(', ')}`, fix)
}

function versions(peers: readonly PeerReport[]): Check {
  const others = peers.filter((peer) => peer.version !== null && peer.version !== version)
  if (others.length === 0) return good('versions', `${version} here and on every peer that answers`)
  const found = `${version} here, ${others.map((peer) => `${peer.version} on ${peer.id}`).join(', ')}`
  return bad('versions', found, 'finish the upgrade: some features wait for the last peer')
}
