/** `mandate status [NAME]`: the cluster and its elections, from the answers of all peers. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { createElection, isMandateError } from '../../index.ts'
import type { JobRecord } from '../../jobs/record.ts'
import { version } from '../../version.ts'
import { refusalOfCandidates, reportOf, rivalryIn } from '../diagnosis/cluster-report.ts'
import type { PeerReport, StatusReport } from '../diagnosis/cluster-report.ts'
import type { ElectionReport } from '../diagnosis/election-reports.ts'
import type { CommandContext } from '../config/command.ts'
import { wantsJson, settingsOf } from '../config/config.ts'
import { formatDuration } from '../../input/duration.ts'
import { paletteFor } from '../terminal/colour.ts'
import { printable } from '../../input/control-characters.ts'
import { drainFolder, isMachineDrained } from '../../system/drain-folder.ts'
import { TEST_ELECTION } from './doctor/test-election.ts'
import { checkElectionName, holdsPassword } from '../config/election-name.ts'
import { exitCode } from '../terminal/exit-codes.ts'
import { listedElections } from '../diagnosis/listed-elections.ts'
import { hasStatus } from '../diagnosis/quorum-watch.ts'
import { missingQuorum } from '../../backends/embedded/missing-quorum.ts'
import { statusOf } from '../diagnosis/peer-lists.ts'
import { readable } from '../terminal/error-text.ts'
import {
  answerLimitOf,
  askedServers,
  backendType,
  leaderJson,
  markOf,
  openReader,
  silence,
} from '../diagnosis/read-only-backend.ts'
import { jobsInStatus, jobTable } from '../diagnosis/job-reports.ts'
import { spreadTable, withSpreads, type StatusWithSpreads } from '../diagnosis/spread-status.ts'
import { hideSecrets } from '../../input/secrets.ts'
import { print, printJson, tell } from '../terminal/streams.ts'
import { table } from '../terminal/table.ts'
import { isOutage } from '../../errors/kinds.ts'
import { kindOf } from '../../errors.ts'
import { statusSettings } from '../operator/settings.ts'

/** Between two looks of `--wait`. */
const pauseMs = 250

export async function status(given: CommandContext): Promise<number> {
  const { context, waitMs } = readWait(given)
  const [name] = context.operands
  if (name !== undefined) checkElectionName(name)
  const backend = await openReader(context, waitMs)
  try {
    const look = (): Promise<Found> => lookAt(context, backend, name)
    const found = waitMs === undefined ? await look() : await lookUntilComplete(look, waitMs)
    const { noQuorum } = found
    const report = await withSpreads(found.report, backend, name)
    const jobs = await jobsInStatus(report, backend, name)
    if (wantsJson(context)) printJson('status', version, { ...report, jobs })
    else printReport(report, jobs, backend.listElections !== undefined)
    // The table shows the reasons of single peers in its column PROBLEM.
    const isShown =
      !wantsJson(context) && report.cluster?.peers.some(({ problem }) => problem !== null) === true
    if (noQuorum !== undefined && !isShown) tell(noQuorum)
    if (found.isCut === true)
      tell('the list of elections is truncated: use `mandate status NAME` to see one that is missing')
    tellIfDrained(context)
    if (waitMs !== undefined && found.missing.length > 0) {
      tell(`not complete after ${formatDuration(waitMs)}: ${found.missing.join('; ')}`)
      return exitCode.notElected
    }
    const rivalry = rivalryIn(report)
    if (rivalry !== undefined) {
      tell(rivalry)
      return exitCode.negative
    }
    const refusal = refusalOfCandidates(report)
    if (refusal === undefined) return exitCodeFor(report)
    tell(refusal)
    return exitCode.negative
  } finally {
    await backend.close()
  }
}

/** Candidates that wait on a drained machine are in no queue, so the report does not show them. */
function tellIfDrained({ env }: CommandContext): void {
  try {
    if (isMachineDrained(drainFolder(env)))
      tell('this machine is drained, so its candidates wait for `mandate undrain`')
  } catch {
    // `mandate doctor` says why nobody can look.
  }
}

/** `--wait` has an optional value, and here it is not the setting of `run`. */
function readWait(given: CommandContext): {
  readonly context: CommandContext
  readonly waitMs: number | undefined
} {
  const { wait: _wait, ...flags } = given.flags
  return { context: { ...given, flags }, waitMs: settingsOf(statusSettings, given).wait }
}

interface Found {
  /** Some elections did not fit the answer of a peer. */
  readonly isCut?: boolean
  readonly report: StatusReport
  readonly noQuorum?: string | undefined
  /** What keeps the next peer from being restarted. */
  readonly missing: readonly string[]
}

async function lookAt(
  context: CommandContext,
  backend: Backend<Guarantee>,
  name: string | undefined,
): Promise<Found> {
  if (!hasStatus(backend)) return lookAtStore(context, backend, name)
  const view = await statusOf(backend, { election: name })
  const report = reportOf(backend, view, name, Date.now())
  const noQuorum = missingQuorum(view, backend.engine === 'raft')
  const isCut = view.answers.some(({ hasMoreElections }) => hasMoreElections)
  return { report, noQuorum, isCut, missing: report.cluster?.missing ?? [] }
}

/** Reports on stderr what is missing, whenever that changes. */
async function lookUntilComplete(look: () => Promise<Found>, waitMs: number): Promise<Found> {
  const endMs = performance.now() + waitMs
  for (let told = ''; ;) {
    const found = await look()
    const missing = found.missing.join('; ')
    if (missing === '' || performance.now() + pauseMs >= endMs) return found
    if (missing !== told) tell(`waiting: ${missing}`)
    told = missing
    await pause(pauseMs)
  }
}

function exitCodeFor({ backend, cluster }: StatusReport): number {
  if (!backend.reachable) return exitCode.unreachable
  return cluster === null || cluster.quorum.ok ? exitCode.done : exitCode.negative
}

interface Answer {
  readonly elections?: readonly ElectionReport[]
  readonly hasMore?: boolean
  readonly problem?: unknown
}

async function lookAtStore(
  context: CommandContext,
  backend: Backend<Guarantee>,
  name: string | undefined,
): Promise<Found> {
  const { guarantee, tokenSource } = backend.capabilities
  const type = await backendType(context)
  const servers = await askedServers(context)
  let asked: Answer
  if (backend.listElections !== undefined) asked = await listed(backend, name, servers)
  else if (name === undefined) asked = await answers(backend, type, servers)
  else asked = await plainElection(backend, name, servers)
  const problem = asked.problem === undefined ? null : reasonOf(asked.problem)
  const report: StatusReport = {
    at: Date.now(),
    backend: {
      type,
      guarantee,
      tokenSource,
      reachable: problem === null,
      problem,
      problemKind: kindOf(asked.problem),
    },
    cluster: null,
    elections: asked.elections ?? [],
  }
  const missing = problem === null ? [] : [`the backend ${troubleOf(report.backend)} (${problem})`]
  return { report, missing, isCut: asked.hasMore === true }
}

async function listed(
  backend: Backend<Guarantee>,
  name: string | undefined,
  servers: string,
): Promise<Answer> {
  try {
    return await listedElections(backend, name)
  } catch (error) {
    const problem = silence(error, answerLimitOf(backend), servers)
    return { problem, elections: name === undefined ? [] : [bareReport(backend, name, 'unknown')] }
  }
}

/** Whether it accepts an observer, which is the cheapest request. */
async function answers(backend: Backend<Guarantee>, type: string, servers: string): Promise<Answer> {
  try {
    const share = await backend.shareObserver({ signal: AbortSignal.timeout(answerLimitOf(backend)) })
    await share.leave()
  } catch (error) {
    return { problem: silence(error, answerLimitOf(backend), servers) }
  }
  if (type !== 'custom' && type !== 'kubernetes') return {}
  // A record store accepts an observer without a login. To refuse only this election is an answer, too.
  const { problem } = await plainElection(backend, TEST_ELECTION, servers).catch((error: unknown): Answer => {
    if (isMandateError(error, 'UNAUTHORIZED')) throw error
    return {}
  })
  return { problem }
}

async function plainElection(backend: Backend<Guarantee>, name: string, servers: string): Promise<Answer> {
  const election = createElection({ name, backend })
  const state = await election
    .current({ signal: AbortSignal.timeout(answerLimitOf(backend)) })
    .catch(
      (error: unknown) =>
        ({ type: 'unknown', cause: silence(error, answerLimitOf(backend), servers) }) as const,
    )
  await election.close()
  const leader = state.type === 'led' ? leaderJson(state.leader) : null
  return {
    elections: [{ ...bareReport(backend, name, state.type), leader }],
    ...(state.type === 'unknown' && { problem: state.cause }),
  }
}

function bareReport(
  backend: Backend<Guarantee>,
  name: string,
  state: ElectionReport['state'],
): ElectionReport {
  const exclusivity = backend.capabilities.guarantee === 'advisory' ? 'none' : 'time'
  return {
    name,
    state,
    leader: null,
    exclusivity,
    heldMs: null,
    expiresInMs: null,
    waiting: [],
    lastReason: null,
  }
}

function troubleOf({ problemKind = 'unavailable' }: StatusReport['backend']): string {
  return isOutage(problemKind) ? 'does not answer' : 'cannot be used'
}

/** The innermost cause. */
function reasonOf(problem: unknown): string {
  let error = problem
  while (error instanceof Error && isMandateError(error.cause)) error = error.cause
  return readable(error)
}

function printReport(
  report: StatusWithSpreads,
  jobs: readonly JobRecord[] | undefined,
  canList: boolean,
): void {
  const { cluster, spreads, backend } = report
  const palette = paletteFor(1, process.env)
  if (cluster === null)
    print(
      printable(
        `backend: ${backend.type}, ${backend.reachable ? 'answers' : `${troubleOf(backend)}: ${backend.problem}`}`,
      ),
    )
  else {
    const { quorum } = cluster
    const enough = backend.guarantee === 'advisory' ? 'needs no quorum' : 'quorum'
    const state = quorum.ok ? palette.green(enough) : palette.red('no quorum')
    const isRaft = backend.type === 'raft'
    const term = isRaft ? `, term ${cluster.term}` : ''
    print(
      `cluster ${printable(cluster.id)}: ${state}, ${quorum.reachable} of ${cluster.peers.length} peers answer${term}\n`,
    )
    print(peerTable(cluster.peers, isRaft))
    print('')
  }
  // Each job has its own election, so the one that is named like the group is normally unused.
  const elections = jobs === undefined ? report.elections : report.elections.filter(isInUse)
  const tables: string[] = []
  if (spreads !== undefined) tables.push(spreadTable(spreads))
  if (elections.length > 0) tables.push(electionTable(elections))
  if (jobs !== undefined) tables.push(jobTable(jobs, report.at))
  if (tables.length > 0) print(tables.join('\n\n'))
  else if (cluster !== null)
    print(cluster.quorum.ok ? 'no elections' : 'elections cannot be listed without a quorum')
  else if (backend.reachable)
    print(
      canList
        ? 'no elections'
        : 'this backend cannot list its elections: pass a name, as in `mandate status billing`',
    )
}

function isInUse({ state, waiting }: ElectionReport): boolean {
  return state !== 'vacant' || waiting.length > 0
}

/** Only peers of Raft have a role and an index. */
function peerTable(peers: readonly PeerReport[], isRaft: boolean): string {
  const ofRaft = (...cells: string[]) => (isRaft ? cells : [])
  return table(
    ['PEER', 'ADDRESS', ...ofRaft('ROLE'), 'HEARD', ...ofRaft('APPLIED'), 'LOG', 'PROBLEM'],
    peers.map((peer) => [
      // At an address where no replica answers nobody knows its id.
      peer.id === peer.address ? '-' : peer.id,
      peer.address,
      ...ofRaft(peer.role),
      ago(peer.lastHeardMs),
      ...ofRaft(peer.appliedIndex ?? '-'),
      size(peer.logBytes),
      peer.problem ?? '',
    ]),
  )
}

function electionTable(elections: readonly ElectionReport[]): string {
  return table(
    ['ELECTION', 'LEADER', 'TOKEN', 'STATE', 'MODE', 'HELD FOR', 'EXPIRES IN', 'WAITING', 'LAST REASON'],
    elections.map((election) => [
      holdsPassword(election.name) ? hideSecrets(election.name) : election.name,
      election.leader?.id ?? '-',
      election.leader === null ? '-' : markOf(election.leader),
      election.state,
      election.exclusivity,
      span(election.heldMs),
      span(election.expiresInMs),
      election.waiting.map(({ id }) => id).join(', ') || '-',
      election.lastReason ?? '-',
    ]),
  )
}

function span(ms: number | null): string {
  if (ms === null) return '-'
  if (ms < 10_000) return `${(ms / 1000).toFixed(1)} s`
  const seconds = Math.round(ms / 1000)
  if (seconds < 120) return `${seconds} s`
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`
}

function ago(ms: number | null): string {
  return ms === null ? '-' : `${Math.round(ms)} ms ago`
}

function size(bytes: number | null): string {
  if (bytes === null) return '-'
  return bytes < 1024 * 1024 ? `${Math.ceil(bytes / 1024)} KiB` : `${(bytes / 1024 / 1024).toFixed(1)} MiB`
}
