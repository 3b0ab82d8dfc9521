import type { LeaderRecord, Metadata } from '../../../src/contract/backend.ts'
import type { FaultyBackend } from './inject-fault.ts'

/** Observers that see a wrong state. */
export const observerFaults: Readonly<Record<string, FaultyBackend>> = {
  // Reads from a follower that lags behind: Jepsen, etcd 3.4.3 and Redis-Raft.
  'an observer that goes back': {
    caughtBy: 'an observer sees leaders in the order in which they led, and the newest in the end',
    states: (on) => {
      let earlier: LeaderRecord | undefined
      return {
        led: (leader) => {
          on.led(leader)
          if (earlier !== undefined) on.led(earlier)
          earlier = leader
        },
      }
    },
  },
  // n8n#27126: the change was not announced.
  'an observer that does not see a vacancy': {
    caughtBy: [
      'an observer is told of the vacancy after a resignation that nobody follows',
      'a candidacy that was cancelled while it waited never wins',
      'an observer is told of the vacancy after a crash that nobody follows',
    ],
    states: (on) => {
      let wasLed = false
      return {
        led: (leader) => {
          wasLed = true
          on.led(leader)
        },
        vacant: () => (wasLed ? undefined : on.vacant()),
      }
    },
  },
  'an observer that sees only changes': {
    caughtBy: [
      'an observer that comes late is told first who leads',
      'an observer of an election without a leader is told first that it is vacant',
    ],
    states: (on) => {
      let isFirst = true
      const unlessFirst = (emit: () => void): void => {
        if (!isFirst) emit()
        isFirst = false
      }
      return {
        led: (leader) => unlessFirst(() => on.led(leader)),
        vacant: () => unlessFirst(() => on.vacant()),
      }
    },
  },
  'a candidate that is never told that it waits': {
    caughtBy: [
      'tryLead() names the leader that it skips for, and leaves no candidacy behind',
      'of three simultaneous calls of tryLead(), exactly one runs',
      'the state of a standby is failing only while it is disconnected',
    ],
    events: () => ({ waiting: () => undefined }),
  },
  'an observer that goes on after its close': {
    caughtBy: 'a closed observer gets no more events, and others of its session do',
    observe: ({ session }, election, on) => {
      session.observe(election, on)
      return { close: () => undefined }
    },
  },
  // Half-open connections: a watch that died without a word.
  'an observer that does not report a lost connection': {
    caughtBy: 'an observer that lost contact says so, and catches up with the newest state',
    states: () => ({ unknown: () => undefined }),
  },
  // A record that is merged on acquisition, not replaced.
  'metadata that outlives its leader': {
    caughtBy: 'what a leader proclaimed is gone with it',
    create: () => {
      const kept = new Map<string, Metadata>()
      return {
        request: ({ election, metadata }) => ({ metadata: { ...metadata, ...kept.get(election) } }),
        candidacy: ({ request, candidacy }) => ({
          proclaim: (metadata, o) => {
            kept.set(request.election, metadata)
            return candidacy.proclaim(metadata, o)
          },
        }),
      }
    },
  },
  'metadata that is not stored': {
    caughtBy: 'the metadata of a candidate is what others see of the leader',
    request: () => ({ metadata: {} }),
  },
  'observers without a candidate that see nothing': {
    caughtBy: [
      'an observer without a candidate sees the leader, and leaves nothing open',
      'close() settles every wait, and later calls are refused with CLOSED',
      'observe() yields the present state first, then every change, and ends with its signal',
      'a slow reader of observe() gets the newest state, and never an older one after it',
      'current() is one read: vacant, then led, then vacant again',
    ],
    observer: ({ scope }) => ({ scope, observe: () => ({ close: () => undefined }) }),
  },
  'one observer for each election and session': {
    caughtBy: 'observers of one election agree with its leader on the token',
    create: () => {
      const observed = new Set<string>()
      return {
        observe: ({ candidateId }, election) => {
          const key = `${candidateId} ${election}`
          if (observed.has(key)) return { close: () => undefined }
          observed.add(key)
          return undefined
        },
      }
    },
  },
}
