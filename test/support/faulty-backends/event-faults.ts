import type { Renewal } from '../../../src/contract/backend.ts'
import type { FaultyBackend } from './inject-fault.ts'

/** Candidates that get a wrong event, or an event at the wrong time. */
export const eventFaults: Readonly<Record<string, FaultyBackend>> = {
  // node-redlock#299 and #283: the extension was computed from the wrong start.
  'a lease that counts from the answer': {
    caughtBy: 'the lease of a grant counts from before the request was sent, not from the answer',
    events: ({ on, env }) => {
      const fresh = (renewal: Renewal): Renewal => ({ ...renewal, sentAt: env.clock.holderInstant() })
      return {
        won: ({ token, renewal }) => on.won({ token, renewal: fresh(renewal) }),
        renewed: (renewal) => on.renewed(fresh(renewal)),
      }
    },
  },
  'a renewal that counts from its answer': {
    caughtBy: 'the lease of a grant counts from before the request was sent, not from the answer',
    events: ({ on, env }) => ({
      renewed: (renewal) => on.renewed({ ...renewal, sentAt: env.clock.holderInstant() }),
    }),
  },
  'a renewal of the whole session that counts from its answer': {
    caughtBy: 'the lease of a grant counts from before the request was sent, not from the answer',
    sessionRenewals: (renewal, { clock }) => [{ ...renewal, sentAt: clock.holderInstant() }],
  },
  'renewals of a session that do not reach its elections': {
    caughtBy: 'a leader that keeps in touch keeps its leadership far beyond one lease',
    sessionRenewals: () => [],
  },
  // cockroach#123189: a reply of an earlier round counted for the present one.
  'a late reply that moves the deadline of a whole session back': {
    caughtBy: 'a leader that keeps in touch keeps its leadership far beyond one lease',
    create: () => {
      let earlier: Renewal | undefined
      return {
        sessionRenewals: (renewal) => {
          const renewals = earlier === undefined ? [renewal] : [renewal, earlier]
          earlier = renewal
          return renewals
        },
      }
    },
  },
  'a late reply that moves the deadline back': {
    caughtBy: [
      'a leader that keeps in touch keeps its leadership far beyond one lease',
      'a renewal that was long on its way never takes a deadline back',
      'a resignation whose answer was lost still frees the election',
      'a renewal whose answer was lost costs nobody the leadership',
      'one election that is resigned leaves the others of its session as they were',
    ],
    events: (candidacy) => {
      let earlier: Renewal | undefined
      return {
        renewed: (renewal) => {
          candidacy.on.renewed(renewal)
          earlier ??= candidacy.grant?.renewal
          if (earlier !== undefined) candidacy.on.renewed(earlier)
          earlier = renewal
        },
      }
    },
  },
  // n8n#8401: the event went out before the state had changed.
  'an event from inside enter()': {
    caughtBy: 'of five candidates exactly one leads and the others wait',
    enter: ({ on }) => on.waiting(),
  },
  // n8n#29589: overlapping checks, each of which found that it leads.
  'a second win': {
    caughtBy: 'a leader that keeps in touch keeps its leadership far beyond one lease',
    events: (candidacy) => ({
      renewed: (renewal) => candidacy.on.won({ token: candidacy.grant?.token ?? 0n, renewal }),
    }),
  },
  'a second end': {
    caughtBy: [
      'a leader that comes back after its loss is told the end once, and leads no more',
      'one session leads 200 elections, each with a token',
    ],
    events: ({ on }) => ({
      ended: (end) => {
        on.ended(end)
        on.ended(end)
      },
    }),
  },
  // client-go, kubernetes#23731: OnStoppedLeading was not called.
  'a loss without an event': {
    caughtBy: [
      'a leader that comes back after its loss is told the end once, and leads no more',
      'evidence of death frees an election in token mode while the old leadership is valid',
      'leaving after another candidate took over answers was-not-holder',
      'in token mode evidence of death elects another while the old leadership may be valid',
      'resign() after the loss, and in the middle of it, settles',
      'a candidacy on a session that ended unnoticed is told so, or wins: it never waits for ever',
    ],
    events: ({ on }) => ({ ended: (end) => end.reason === 'refused' && on.ended(end) }),
  },
  // etcd#11456, found by Jepsen in etcd 3.4.3.
  'a waiting candidate that wins with an expired session': {
    caughtBy: 'a waiter whose session expired while it waited is never told that it won with that session',
    events: (candidacy) => ({
      ended: (end) => {
        const { on, env, grant } = candidacy
        const isLost = end.reason === 'session-lost' || end.reason === 'expired'
        if (grant !== undefined || !isLost) on.ended(end)
        else on.won({ token: 1n << 60n, renewal: { sentAt: env.clock.holderInstant(), grantedMs: 1000 } })
      },
    }),
  },
  'a session whose end reaches only its first election': {
    caughtBy: 'a session that falls silent loses all 200 elections, and another takes them over',
    create: () => {
      const ended = new Set<unknown>()
      return {
        events: ({ on, session }) => ({
          ended: (end) => {
            if (end.reason === 'refused' || !ended.has(session)) on.ended(end)
            ended.add(session)
          },
        }),
      }
    },
  },
  'events after leave() has resolved': {
    caughtBy: 'a leader that resigned does not lead again by itself',
    candidacy: ({ on, env, candidacy }) => ({
      leave: async (o) => {
        const answer = await candidacy.leave(o)
        env.clock.setTimer(1, () => on.ended({ reason: 'resigned' }))
        return answer
      },
    }),
  },
}
