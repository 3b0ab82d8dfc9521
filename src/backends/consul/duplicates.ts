/** Allows one living session for each candidate id. Of two, the older one stays. */
import type { SessionInfo } from '../../clients/consul/answers.ts'
import type { ConsulApi } from '../../clients/consul/api.ts'
import { duplicateId } from '../../errors.ts'
import type { BackendEnv, Cancellable } from '../../contract/backend.ts'
import { idInUse } from '../../runtime/session/failures.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { pause } from '../../waiting/pause.ts'
import { SharedReads } from './shared-reads.ts'

/** Reads all sessions within the given ms. The candidates of a process share the list, which grows with their number. */
export function sessionListOf(api: ConsulApi, { clock }: BackendEnv): Candidate['sessionList'] {
  return new SharedReads(clock, (timeoutMs) => api.sessions(undefined, { timeoutMs }))
}

export interface Candidate {
  readonly api: ConsulApi
  readonly sessionList: SharedReads<number, readonly SessionInfo[]>
  readonly env: BackendEnv
  readonly candidateId: string
  readonly prefix: string
  /** Part of the names of all sessions of this process, which are not duplicates of each other. */
  readonly processId: string
  readonly ttlMs: number
}

const LOOK_MS = 250

/** The beginning of the name of every session with this candidate id, in all processes. */
export function namePrefixOf({ candidateId, prefix }: Candidate): string {
  return `Mandate candidate ${JSON.stringify(candidateId)} at ${JSON.stringify(prefix)} `
}

/**
 * Resolves when no other process has a session with this candidate id that is older than `own`. Without `own`, there
 * must be none at all. Consul does not show when a session was renewed last. So an older session counts as alive if it
 * still exists when Consul would have ended a dead one. After a crash a process therefore waits until its old session
 * has ended, as any successor does. Resolves with the index of the store at which `own` was created.
 *
 * @throws DUPLICATE_ID, CANCELLED, BACKEND_UNAVAILABLE
 */
export async function waitForOthers(
  candidate: Candidate,
  own: string | undefined,
  { signal }: Cancellable,
): Promise<bigint | undefined> {
  const { api, env, sessionList, candidateId, processId, ttlMs } = candidate
  const call = { timeoutMs: Math.max(1000, ttlMs / 3), signal }
  const name = namePrefixOf(candidate)
  let fromMs = 0
  let leader: string | undefined
  for (;;) {
    const askedMs = env.clock.monotonicMs()
    const sessions = await settledOrAborted(sessionList.read(call.timeoutMs), signal)
    const ownIndex = sessions.find(({ id }) => id === own)?.createIndex
    const other = sessions.find(
      (each) =>
        each.name.startsWith(name) &&
        !each.name.includes(processId) &&
        (ownIndex === undefined || each.createIndex < ownIndex),
    )
    if (other === undefined) return ownIndex
    // Consul may keep a session for twice its time to live.
    const keptMs = 2 * (other.ttlMs ?? ttlMs) + 2000
    if (leader === undefined) env.report(idInUse(candidateId, keptMs))
    // A new leader of the servers renews every session. So the wait begins when that leader is first seen.
    const present = await api.leader(call)
    if (present !== leader) fromMs = env.clock.monotonicMs()
    leader = present
    const waitedMs = askedMs - fromMs
    if (waitedMs > keptMs)
      throw duplicateId(candidateId, waitedMs, ` (Consul session ${other.id} at agent '${other.agent}')`)
    await pause(env.clock, LOOK_MS, signal)
  }
}
