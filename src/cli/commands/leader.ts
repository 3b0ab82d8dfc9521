/** `mandate leader NAME`: the leader's id on stdout; exit 1 if there is none. */
import { MandateError } from '../../errors.ts'
import { createElection } from '../../index.ts'
import { version } from '../../version.ts'
import type { CommandContext } from '../config/command.ts'
import { wantsJson } from '../config/config.ts'
import { printable } from '../../input/control-characters.ts'
import { checkElectionName } from '../config/election-name.ts'
import { exitCode } from '../terminal/exit-codes.ts'
import {
  requestTimeoutOf,
  askedServers,
  readState,
  leaderJson,
  openReader,
  silence,
} from '../diagnosis/read-only-backend.ts'
import { print, printJson, printNotice } from '../terminal/streams.ts'

export async function leader(context: CommandContext): Promise<number> {
  const [name = ''] = context.operands
  checkElectionName(name)
  const backend = await openReader(context)
  const election = createElection({ name, backend })
  try {
    const servers = await askedServers(context)
    const state = await readState(election, backend, AbortSignal.timeout(requestTimeoutOf(backend))).catch(
      (error: unknown) =>
        ({ type: 'unknown', cause: silence(error, requestTimeoutOf(backend), servers) }) as const,
    )
    if (state.type === 'unknown') throw unreachable(name, state.cause)
    const found = state.type === 'led' ? leaderJson(state.leader) : null
    if (wantsJson(context)) printJson('leader', version, { at: Date.now(), election: name, leader: found })
    else if (found === null) printNotice(`nobody leads '${name}'`)
    else print(printable(found.id))
    return found === null ? exitCode.negative : exitCode.done
  } finally {
    await election.close()
    await backend.close()
  }
}

function unreachable(name: string, cause: unknown): MandateError<'BACKEND_UNAVAILABLE'> {
  const message = `The leader of '${name}' is unknown.`
  return new MandateError('BACKEND_UNAVAILABLE', message, {}, { cause })
}
