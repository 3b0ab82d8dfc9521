/** Rejects operator commands that the backend does not support, and suggests an alternative. */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import { hasTokens } from '../reporting/has-tokens.ts'
import type { OperatorCommand } from './request.ts'

/**
 * `type` names the backend in the message. `leadsHere` is true if the leader is in this process. @throws UNSUPPORTED
 */
export function checkSupport(
  command: OperatorCommand['command'],
  backend: Backend<Guarantee>,
  type: string,
  leadsHere = false,
): asserts backend is Backend {
  if (!hasTokens(backend)) throw noToken(command)
  if (backend.requestHandover === undefined && !leadsHere) throw noWay(command, type)
  if (command === 'transfer' && backend.capabilities.transfer === 'none') throw noTransfer(type)
}

function noWay(command: OperatorCommand['command'], type: string): MandateError<'UNSUPPORTED'> {
  const instead =
    command === 'resign'
      ? "Send SIGTERM to the leader's `mandate run` or `mandate serve`: it stops its work, then resigns. "
      : 'A program that leads can call `leadership.transfer(to)`, where its backend can hand over. '
  return new MandateError(
    'UNSUPPORTED',
    `'mandate ${command}' cannot contact the leader of an election in ${type}, because any program may campaign there. ` +
      `${instead}Deleting the record would free the election while its leader is still working.`,
    { feature: command },
  )
}

function noToken(command: OperatorCommand['command']): MandateError<'UNSUPPORTED'> {
  return new MandateError(
    'UNSUPPORTED',
    `'mandate ${command}' identifies a leadership by its token, and a bully without a quorum has none. ` +
      "Send SIGTERM to the leader's `mandate run`: it stops its work, then resigns.",
    { feature: command },
  )
}

function noTransfer(type: string): MandateError<'UNSUPPORTED'> {
  const message = `A successor cannot be chosen in ${type}. Let the leader resign instead, and the next candidate leads.`
  return new MandateError('UNSUPPORTED', message, { feature: 'transfer' })
}
