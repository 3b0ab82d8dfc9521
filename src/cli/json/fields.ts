/**
 * Every field of the JSON that stable commands and HTTP routes write. docs/reference/json.md describes them, and none
 * may be removed or change its meaning within a major version.
 */
import type { ClusterState, ElectionReport } from '../../contract/cluster-report.ts'
import type { LeaderJson } from '../../contract/leader-json.ts'
import type { ElectionFailure } from '../../diagnosis/election-failures.ts'
import type { StatusLock } from '../../diagnosis/held-locks.ts'
import type { JobReport } from '../../diagnosis/job-reports.ts'
import type { SpreadReport } from '../../diagnosis/spread-reports.ts'
import type { StatusProblem } from '../../diagnosis/status.ts'
import type { JobRecord } from '../../jobs/operations/public-record.ts'
import type { StillLed } from '../../system/drain-folder.ts'
import type { ManifestFile } from '../commands/manifests/documents.ts'
import type { ElectionJson } from '../commands/serve/election-view.ts'
import type { Check } from '../reporting/check.ts'
import type { BackendStatus } from '../reporting/status-text.ts'
import type { Fields, FieldsOf } from './written.ts'

const leader = {
  id: true,
  token: true,
  scope: true,
  rank: { epoch: true, slot: true },
  metadata: true,
} satisfies FieldsOf<LeaderJson>

const health = { state: true, reason: true, cause: true } as const

// A type that is public already is `Required` here, so that the JSON has all of it.
const record = {
  job: true,
  tick: true,
  outcome: true,
  replica: true,
  token: true,
  attempt: true,
  startedAt: true,
  endedAt: true,
  error: true,
  stopReason: true,
  lastSuccessAt: true,
  previousTick: true,
  nextTick: true,
  scheduleEnded: true,
  counts: { succeeded: true, failed: true, interrupted: true, missed: true, ended: true },
  triggered: true,
  pausedAt: true,
  dismissedAt: true,
  retryAt: true,
  willRepeat: true,
  timeoutAt: true,
  progress: { done: true, total: true, at: true, remainingMs: true },
  history: {
    tick: true,
    outcome: true,
    replica: true,
    attempt: true,
    startedAt: true,
    durationMs: true,
    error: true,
    stopReason: true,
    triggered: true,
  },
} satisfies Required<FieldsOf<JobRecord>>

const scheduled = { tick: true, startedAt: true } as const

const job = {
  ...record,
  name: true,
  isCommand: true,
  schedule: { text: true, timezone: true },
  pending: true,
  triggeredAt: true,
  scheduled: scheduled,
  overdueAt: true,
  refusal: { replica: true, error: true },
  readFailure: true,
  health: health,
} satisfies FieldsOf<JobReport>

const failure = {
  election: true,
  kind: true,
  replica: true,
  since: true,
  error: true,
  token: true,
  canForce: true,
  key: true,
  lock: true,
} satisfies FieldsOf<ElectionFailure>

const spread = {
  name: true,
  planner: true,
  keys: true,
  unledKeys: true,
  failingKeys: true,
  replicas: {
    id: true,
    keys: true,
    slots: true,
    failingKeys: true,
    examples: { key: true, error: true },
    steppedAside: true,
  },
  stuck: failure,
  stoppedAt: true,
  health: health,
} satisfies FieldsOf<SpreadReport>

const election = {
  name: true,
  state: true,
  leader: leader,
  exclusivity: true,
  heldMs: true,
  expiresInMs: true,
  waiting: { id: true, priority: true },
  lastReason: true,
  deadLeader: true,
  isHeldBack: true,
} satisfies FieldsOf<ElectionReport>

const cluster = {
  id: true,
  leader: true,
  term: true,
  quorum: { size: true, reachable: true, ok: true },
  peers: {
    id: true,
    address: true,
    role: true,
    voter: true,
    reachable: true,
    lastHeardMs: true,
    term: true,
    appliedIndex: true,
    version: true,
    problem: true,
    logBytes: true,
    logBytesMax: true,
    lastWriteMs: true,
  },
  missing: true,
  rivals: true,
} satisfies FieldsOf<ClusterState>

const backend = {
  type: true,
  guarantee: true,
  tokenSource: true,
  reachable: true,
  problem: true,
  problemKind: true,
} satisfies FieldsOf<BackendStatus>

const lock = {
  name: true,
  lock: true,
  election: true,
  holder: true,
  token: true,
  heldMs: true,
  askedToStopAt: true,
  isStuck: true,
  waiting: true,
} satisfies Required<FieldsOf<StatusLock>>

const problem = {
  kind: true,
  headline: true,
  description: true,
  advice: true,
  command: true,
  alternative: { advice: true, command: true },
} satisfies Required<FieldsOf<StatusProblem>>

const handover = {
  at: true,
  election: true,
  outcome: true,
  from: leader,
  to: leader,
  token: true,
  wanted: true,
  told: true,
  waiting: true,
} as const

/** By the command that writes them. */
export const commandFields = {
  status: {
    at: true,
    backend: backend,
    cluster: cluster,
    elections: election,
    loops: { name: true, loop: true, election: true, replica: true, stoppedAt: true, health: health },
    spreads: { ...spread, application: true, spread: true },
    jobs: job,
    locks: lock,
    failures: failure,
    problems: problem,
    heldBackUntil: true,
  },
  leader: { at: true, election: true, key: true, leader: leader, replicas: true },
  observe: { at: true, type: true, election: true, leader: leader, reason: true },
  doctor: {
    at: true,
    ok: true,
    checks: { name: true, ok: true, found: true, fix: true } satisfies FieldsOf<Check>,
  },
  job: {
    action: true,
    name: true,
    outcome: true,
    job: { ...record, scheduled: scheduled, overdueAt: true, isForgotten: true },
  },
  spread: { action: true, name: true, outcome: true },
  resign: handover,
  transfer: handover,
  drain: {
    at: true,
    folder: true,
    outcome: true,
    left: { host: true, pid: true, elections: true } satisfies FieldsOf<StillLed>,
  },
  undrain: { at: true, folder: true, wasDrained: true },
  serve: { at: true, election: true, id: true, url: true, address: true },
  peer: { id: true, address: true, dataDir: true, expect: true, url: true },
  members: {
    at: true,
    cluster: true,
    clusterId: true,
    quorum: true,
    wanted: true,
    members: { id: true, address: true, role: true, reachable: true },
  },
  bootstrap: { founded: true, members: true, problem: true, replicas: { id: true, address: true } },
  recover: { recovered: true, lost: true, left: true },
  manifests: { folder: true, files: { file: true, text: true } satisfies FieldsOf<ManifestFile> },
  'config print': { settings: { key: true, value: true, source: true } },
} satisfies Record<string, Fields>

/** By the first of the paths that answer with them. */
export const routeFields = {
  '/leader': {
    at: true,
    election: true,
    exclusivity: true,
    state: true,
    leader: leader,
    reason: true,
    candidate: { id: true, leads: true, token: true, validForMs: true },
  } satisfies FieldsOf<ElectionJson>,
  '/v1/resign': { ...handover, message: true },
} satisfies Record<string, Fields>
