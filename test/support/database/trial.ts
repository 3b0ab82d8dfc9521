/** Plays a story with the real driver on the model server, with faults at chosen requests. A run depends on nothing else. */
import type { RequestFault, ModelProcess } from './model-process.ts'
import type { ServerKind } from './model-server.ts'
import { LEASE_MS } from './scene.ts'
import { Stage } from './stage.ts'
import { STORIES, type Story } from './stories.ts'

const SERVERS = {
  plain: {},
  polling: { hasNotifications: false },
  nameless: { hasIdentity: false },
  replicated: { timeFrom: 'primary' },
} as const satisfies Record<string, ServerKind>

const LATE_MS = 0.7 * LEASE_MS
const AWAY_MS = 1.3 * LEASE_MS
const LAG_MS = 0.6 * LEASE_MS

/** A request and its answer take 1 ms each, so these are the moments just after each has arrived. */
const [APPLIED_MS, ANSWERED_MS] = [1.5, 2.5]

type Inflict = (stage: Stage, sender: ModelProcess) => RequestFault | void

const after =
  (delayMs: number, inflict: Inflict): Inflict =>
  (stage, sender) =>
    void stage.clock.setTimer(delayMs, () => inflict(stage, sender))

const FAULTS = {
  'lost-request': () => ({ requestMs: 1e9 }),
  'lost-answer': () => ({ losesReply: true }),
  'late-request': () => ({ requestMs: LATE_MS }),
  stall: (stage, { id }) => stage.stall(id, AWAY_MS),
  cut: after(APPLIED_MS, (stage, { id }) => stage.cut(id, AWAY_MS)),
  'lost-write': after(ANSWERED_MS, (stage) => stage.failOver(2)),
  failover: after(ANSWERED_MS, (stage) => stage.failOver(LAG_MS)),
  restore: after(ANSWERED_MS, (stage) => stage.restore(LAG_MS)),
  wipe: after(ANSWERED_MS, (stage) => stage.wipe()),
} as const satisfies Record<string, Inflict>

export interface Plan {
  readonly story: keyof typeof STORIES
  readonly server: keyof typeof SERVERS
  /** Each fault with the number of the request that it hits, counted over all processes. */
  readonly faults: readonly (readonly [request: number, fault: keyof typeof FAULTS])[]
}

export interface Trial {
  readonly violations: readonly string[]
  /** Every request, fault and leadership, in order. */
  readonly log: readonly string[]
  /** The plans that add one fault at a later request of this run. */
  readonly sequels: readonly Plan[]
}

const keysOf = <Key extends string>(table: Record<Key, unknown>): Key[] => Object.keys(table) as Key[]

/** Each story on each kind of server that can play it. */
export const FAULTLESS: readonly Plan[] = keysOf(STORIES).flatMap((story) =>
  keysOf(SERVERS)
    .filter((server) => server === 'replicated' || !('needsMarks' in STORIES[story]))
    .map((server) => ({ story, server, faults: [] })),
)

/** The command that plays this plan again and prints its log. */
export const replayCommand = (plan: Plan): string =>
  `TRIAL='${JSON.stringify(plan)}' npx vitest run src/backends/database/trials.long.test.ts`

export async function play(plan: Plan): Promise<Trial> {
  const { faultsMs, script }: Story = STORIES[plan.story]
  const faults = new Map(plan.faults)
  const lastHit = Math.max(-1, ...faults.keys())
  const sequels: Plan[] = []
  const troubled = new Set<ModelProcess>()
  let sent = 0
  const stage: Stage = new Stage(SERVERS[plan.server], (sender, operation) => {
    const [request, nowMs] = [sent++, clock.trueMs()]
    const fault = faults.get(request)
    stage.note(`request ${request}, ${operation} from ${sender.id}${fault ? `, meets a ${fault}` : ''}`)
    if (request > lastHit && nowMs >= faultsMs[0] && nowMs < faultsMs[1])
      for (const next of keysOf(FAULTS)) sequels.push({ ...plan, faults: [...plan.faults, [request, next]] })
    // In these stories it takes a second fault for a restore to undo a release and nothing else.
    if (fault === 'restore' && plan.faults.length > 1) judge.mayHideLostRelease()
    const fate: RequestFault | void = fault && FAULTS[fault](stage, sender)
    if (fate === undefined) return {}
    // A lease has room for one failed request, but not for two.
    if (troubled.has(sender)) judge.harmed(sender)
    troubled.add(sender)
    if (fault === 'lost-request') judge.timesOut(operation)
    else judge.disturbed(fate.requestMs)
    return fate
  })
  const { clock, judge, elections, log } = stage
  for (const [atMs, act] of script) clock.setTimer(atMs, () => act(stage))
  judge.disturbed(script.at(-1)![0])
  do {
    await clock.advanceAsync(LEASE_MS / 10)
    judge.checkStore()
  } while (clock.trueMs() < faultsMs[1] || !judge.isSettled(elections))
  return { violations: judge.violations, log, sequels }
}
