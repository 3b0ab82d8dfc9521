import type { FaultyBackend } from './inject-fault.ts'

/** Tokens that do not grow. */
export const tokenFaults: Readonly<Record<string, FaultyBackend>> = {
  // client-go: leaseTransitions grows only when the holder changes.
  'a token that stays when the same id acquires again': {
    caughtBy: [
      'a token grows when the same id acquires again',
      'the tokens of two elections grow side by side',
    ],
    create: () => {
      const held = new Map<string, { readonly id: string; readonly token: bigint }>()
      return {
        token: (granted, { request: { election }, candidateId: id }) => {
          const before = held.get(election)
          const token = before?.id === id ? before.token : granted
          held.set(election, { id, token })
          return token
        },
      }
    },
  },
  // n8n#27126: after a restart the same identity finds its own key.
  'a token that a new process inherits': {
    caughtBy: [
      'a process that crashed and comes back under its id does not inherit its leadership',
      'a token grows when a process ends its session and opens one anew',
      'a token grows when the same id wins again after it lost its session',
      'a second process with the id of a silent leader waits its turn and gets a token of its own',
      'an id is free at once when its session was closed',
      'lead() runs the work again after a loss, with a greater token, and never two at once',
    ],
    create: () => {
      const held = new Map<string, { readonly session: object; readonly token: bigint }>()
      return {
        token: (granted, { request, candidateId, session }) => {
          const key = `${request.election} ${candidateId}`
          const before = held.get(key)
          const token = before === undefined || before.session === session ? granted : before.token
          held.set(key, { session, token })
          return token
        },
      }
    },
  },
  // Consul: LockIndex starts again with its key. Kubernetes: leaseTransitions with its Lease.
  'tokens that start again with the arbiter': {
    caughtBy: [
      'a token grows across a restart of the arbiter',
      'a token grows across a restart of the arbiter while nobody leads',
      'an observer learns of a leader that the arbiter named after a restart',
    ],
    create: () => {
      let newest = 0n
      let base = 0n
      return {
        token: (granted, { called }) => {
          if (called.delete('restartArbiter')) base = newest
          newest = granted
          return granted - base
        },
      }
    },
  },
  // `consul lock` deletes its key on release.
  'tokens that start again when the last candidate leaves': {
    caughtBy: 'a token grows across a time in which nobody stood in the election',
    create: () => {
      let candidates = 0
      let newest = 0n
      let base = 0n
      return {
        enter: () => void (candidates += 1),
        token: (granted) => {
          newest = granted
          return granted - base
        },
        candidacy: ({ candidacy }) => ({
          leave: (o) => {
            candidates -= 1
            if (candidates === 0) base = newest
            return candidacy.leave(o)
          },
        }),
      }
    },
  },
  // A guard that starts at zero would accept every leader.
  'tokens that begin at zero': {
    caughtBy: [
      'a candidate that stands alone wins, with a token above zero and a scope for it',
      'a campaign whose answer was lost still ends in one win, with the token that others see',
      'campaign() gives a leadership that is valid, with its token, scope, election and candidate',
    ],
    token: (granted) => granted - 1n,
  },
  'a scope for each session': {
    caughtBy: 'every session of one arbiter has the same token scope',
    scope: ({ session, candidateId }) => `${session.scope}-${candidateId}`,
  },
}
