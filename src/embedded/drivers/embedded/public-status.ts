/** Wraps `ask` as the public `status()`. */
import type { ElectionStatus } from '../../cluster/wire/messages.ts'
import { checkElectionName, type Backend, type Guarantee } from '../../../contract/backend.ts'
import { signalIn } from '../../../waiting/call-signal.ts'
import { checkOptions } from '../../../contract/option-problems.ts'
import type { ClusterView, EmbeddedBackend, StatusRequest } from './cluster-view.ts'

export function publicStatus(
  { capabilities }: Backend<Guarantee>,
  ask: (request: StatusRequest) => Promise<ClusterView>,
): EmbeddedBackend['status'] {
  return async (request) => {
    const { election, timeoutMs, isEnough } = request ?? {}
    checkOptions({ timeoutMs }, { timeoutMs: [(ms) => !Number.isNaN(Number(ms)), 'a number of ms'] })
    // A peer closes the connection after an invalid name, and would be listed as silent.
    if (election !== undefined && election !== null) checkElectionName(election, capabilities)
    return serialisable(await ask({ election, timeoutMs, isEnough, signal: signalIn(request) }))
  }
}

/** `JSON.stringify` refuses a bigint, so each leader in the view gets a `toJSON`. */
function serialisable(view: ClusterView): ClusterView {
  const answers = view.answers.map((answer) => ({
    ...answer,
    elections: answer.elections.map(withLeaderJson),
  }))
  return { ...view, answers }
}

function withLeaderJson(election: ElectionStatus): ElectionStatus {
  const { leader } = election
  if (leader === null) return election
  const toJSON = (): object => ({ ...leader, token: leader.token.toString() })
  return { ...election, leader: Object.defineProperty({ ...leader }, 'toJSON', { value: toJSON }) }
}
