/** The parts of the bully in an embedded backend. */
import type { SessionKey } from '../../protocols/support/types.ts'
import type { BackendEnv } from '../../../contract/backend.ts'
import { embeddedCapabilities } from '../embedded/embedded-capabilities.ts'
import type { Engine, Release } from '../logless/engine.ts'
import { BullyCore } from './core.ts'
import { BullyObserver } from './observer.ts'
import { BullySession } from './session.ts'
import { bullyMessages } from './messages.ts'
import type { BullyReply, BullyRequest, BullyWrite, SessionRequest } from './messages.ts'

export function release(session: SessionKey, random: BackendEnv['random']): Release<SessionRequest> {
  return { asker: `release~${random.id()}`, request: { type: 'release', session } }
}

export const bullyEngine: Engine<BullyRequest, BullyReply, BullyWrite> = {
  messages: bullyMessages,
  capabilities: (timing) => embeddedCapabilities(timing, { tokenSource: 'bully epoch', order: 'rank' }),
  createCore: ({ timing, tokenBase }, start) => new BullyCore(timing, tokenBase, start),
  createSession: (options, callbacks) => new BullySession(options, callbacks),
  createObserver: (options) => new BullyObserver(options, true),
  release,
  wasKnown: (reply) => (reply.type === 'closed' ? reply.known : null),
}
