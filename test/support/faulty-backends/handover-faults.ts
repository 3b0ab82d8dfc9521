import type { Backend } from '../../../src/contract/backend.ts'
import type { FaultyBackend, FaultyCandidacy } from './inject-fault.ts'

const never = (): Promise<never> => new Promise(() => undefined)

/** Handover requests that end the wrong leadership, or none. */
export const handoverFaults: Readonly<Record<string, FaultyBackend>> = {
  // An operator who deletes the key: the old leader goes on until it gets an event.
  'a handover request that takes the election away': {
    caughtBy: 'a leader that an operator asks to give up is told, and leads on until it leaves by itself',
    create: () => {
      let leader: FaultyCandidacy | undefined
      return {
        events: (candidacy) => ({
          won: (grant) => {
            candidacy.on.won(grant)
            leader = candidacy
          },
        }),
        requestHandover: async () => {
          await leader?.candidacy.leave({})
          return 'told'
        },
      }
    },
  },
  'a handover request that is answered and not sent': {
    caughtBy: [
      'a leader that an operator asks to give up is told, and leads on until it leaves by itself',
      'a handover request with an old token is answered over, and does not reach the leader',
      'a request that reaches nobody ends with its signal',
    ],
    requestHandover: () => Promise.resolve('told'),
  },
  'a handover request that ignores its token': {
    caughtBy: 'a handover request with an old token is answered over, and does not reach the leader',
    create: () => {
      let newest = 0n
      return {
        token: (token) => (newest = token),
        requestHandover: (_host, request, send) => send({ ...request, token: newest }),
      }
    },
  },
  'a handover request that ignores its successor': {
    caughtBy: [
      'a request to hand over names a candidate that waits',
      'a handover request to an id that does not wait is refused, and does not reach the leader',
    ],
    requestHandover: (_host, request, send) => send({ ...request, to: null }),
  },
  'a handover request that reaches only its own process': {
    caughtBy: 'a handover request reaches the leader through every process',
    create: () => {
      let first: Backend | undefined
      return {
        created: ({ backend }) => void (first ??= backend),
        requestHandover: ({ backend }, request, send) => (backend === first ? send(request) : never()),
      }
    },
  },
  'a handover request that is not repeated': {
    caughtBy: 'a request whose answer was lost is answered in the end',
    requestHandover: ({ called }, request, send) => (called.has('loseNextReply') ? never() : send(request)),
  },
  // `mandate run`: the command of one leader must be dead before that of the next starts.
  'a leader that stops only after another leads': {
    caughtBy: [
      'asked to give up, lead() drains its work before anybody follows, and stands again behind the others',
      'on a handover request a leadership is transferred at once, or later by its onHandoverRequest',
    ],
    events: ({ on, candidacy }) => ({
      handoverRequested: () => void candidacy.leave({}).then(() => on.ended({ reason: 'revoked' })),
    }),
  },
}
