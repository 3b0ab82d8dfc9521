/** Opens the backend as a client rather than a peer, for commands that only read. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Backend, BackgroundFailure, Guarantee } from '../../contract/backend.ts'
import { isMandateError } from '../../errors.ts'
import type { Election } from '../../index.ts'
import { backendKind } from '../../url/kinds.ts'
import { MODULE_LIMIT_MS } from '../../url/module.ts'
import type { CommandContext } from '../config/command.ts'
import { requireBackend, resolveConfig } from '../config/config.ts'
import { asClient, type BackendDescription } from '../../url/description.ts'
import { printNotice } from '../terminal/streams.ts'
import { backendFrom } from '../../url/backend-from.ts'

/** Returns `custom` for a user's module. */
export async function backendType(context: CommandContext): Promise<string> {
  const { type } = requireBackend(await resolveConfig(context))
  return type === 'module' ? 'custom' : type
}

/** `waitMs` is how long the user has asked the command to wait. */
export async function openReader(context: CommandContext, waitMs = 0): Promise<Backend<Guarantee>> {
  return readerOf(requireBackend(await resolveConfig(context)), waitMs)
}

export function readerOf(description: BackendDescription, waitMs = 0): Promise<Backend<Guarantee>> {
  return backendFrom(asClient(description), {
    onBackgroundFailure: reportMistake,
    warn: printNotice,
    mayOnlyRead: true,
    moduleLimitMs: Math.max(MODULE_LIMIT_MS, waitMs),
  })
}

/**
 * Prints only mistakes in the settings, which may make the result wrong. The command reports outages itself when it
 * ends.
 */
export function reportMistake({ error }: BackgroundFailure): void {
  if (isMandateError(error, 'INVALID_OPTIONS')) printNotice(error.message)
}

/** The time that an observer gets to connect to the next peer. */
const CHANGE_OF_PEER_MS = 100

/**
 * Retries `election.current()` while an embedded cluster has a quorum, because the peer that was asked may be cut off.
 */
export async function readState<G extends Guarantee>(
  election: Election<G>,
  backend: Backend<G>,
  signal: AbortSignal,
): ReturnType<Election<G>['current']> {
  for (;;) {
    try {
      return await election.current({ signal })
    } catch (error) {
      if (!isMandateError(error, 'BACKEND_UNAVAILABLE')) throw error
      const report = await backend.reportCluster?.({ signal }).catch(() => undefined)
      if (report?.cluster.quorum.ok !== true) throw error
      await pause(CHANGE_OF_PEER_MS)
    }
  }
}

/** Names the servers for use in messages. */
export async function askedServers(context: CommandContext): Promise<string> {
  const description = requireBackend(await resolveConfig(context))
  return backendKind(description)?.servers?.(description).join(', ') || 'the servers'
}
