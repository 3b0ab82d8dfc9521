/**
 * The parts of the classic bully in an embedded backend. It reuses the quorum variant's sessions, with their own peer
 * as the only voter.
 */
import { idBytesMax } from '../../../cluster/wire/fields.ts'
import { shortestLeaseMs } from '../../../../lease/timing-rules.ts'
import type { Engine } from '../../logless/engine.ts'
import { bullyEngine, release } from '../engine.ts'
import { BullyObserver } from '../observer.ts'
import { onlyPeersStand } from '../peers-only.ts'
import { BullySession } from '../session.ts'
import type { BullyReply } from '../messages.ts'
import { ClassicCore } from './core.ts'
import { classicMessages } from './messages.ts'
import type { ClassicRequest, ClassicWrite } from './messages.ts'

export const classicEngine: Engine<ClassicRequest, BullyReply, ClassicWrite, 'advisory'> = {
  messages: classicMessages,
  capabilities: (timing) => ({
    guarantee: 'advisory',
    exclusivity: [],
    tokenSource: 'none: a rank of bully epoch and slot',
    order: 'rank',
    transfer: 'directed',
    proclaim: true,
    earlyLoss: [],
    limits: {
      minLeaseMs: shortestLeaseMs(timing),
      nameBytes: 253,
      metadataBytes: 4096,
      nestedNames: true,
      idBytes: idBytesMax,
    },
  }),
  createCore: ({ timing }, start) => new ClassicCore(timing, start),
  createSession: (options, callbacks) => {
    const { self, candidateId } = options
    if (self === undefined) throw onlyPeersStand(candidateId)
    return new BullySession({ ...options, voters: [self], tokenBase: 0n }, callbacks)
  },
  createObserver: (options) => new BullyObserver(options, false),
  release,
  wasKnown: bullyEngine.wasKnown,
  /** One answer is enough, because peers that cannot be reached have leaders of their own. */
  releasedBy: () => 1,
}
