/** The parts of Paxos in an embedded backend. */
import type { AcceptorRecord, PaxosReply, PaxosRequest } from '../../protocols/paxos/types.ts'
import { embeddedCapabilities } from '../embedded/embedded-capabilities.ts'
import type { Engine } from '../logless/engine.ts'
import { AcceptorCore } from './core.ts'
import { PaxosObserver } from './observer.ts'
import { PaxosSession } from './session.ts'
import { paxosMessages } from './messages.ts'

export const paxosEngine: Engine<PaxosRequest, PaxosReply, AcceptorRecord> = {
  messages: paxosMessages,
  capabilities: (timing) =>
    embeddedCapabilities(timing, { tokenSource: 'paxos ballot of the acquisition', order: 'rank' }),
  createCore: ({ timing, tokenBase }, start) => new AcceptorCore(timing, tokenBase, start),
  createSession: (options, callbacks) => new PaxosSession(options, callbacks),
  createObserver: (options) => new PaxosObserver(options),
  // Acceptors know only sessions, so the request to close is sent in the name of the dead session.
  release: (session) => ({ asker: session, request: { type: 'close' } }),
  wasKnown: (reply) => (reply.type === 'closed' ? reply.known : null),
}
