import type { Exclusivity } from '../../../src/contract/backend.ts'
import { isMandateError } from '../../../src/errors.ts'
import type { FaultyBackend } from './inject-fault.ts'

/** Candidates and requests that are accepted and must be refused. */
export const admissionFaults: Readonly<Record<string, FaultyBackend>> = {
  // n8n#27126; Patroni refuses duplicate names for the same reason.
  'a second process with the same id': {
    caughtBy: [
      'a second process with the id of a connected leader is refused with DUPLICATE_ID',
      'a second process with the id of a connected candidate that waits is refused with DUPLICATE_ID',
      'a second process with the id of a leader is refused by campaign() with DUPLICATE_ID',
    ],
    create: () => {
      let duplicates = 0
      return {
        share: async ({ backend }, request, o) => {
          try {
            return await backend.share(request, o)
          } catch (error) {
            if (!isMandateError(error, 'DUPLICATE_ID')) throw error
            duplicates += 1
            return backend.share({ ...request, candidateId: `${request.candidateId}-${duplicates}` }, o)
          }
        },
      }
    },
  },
  'a candidate that asks for another exclusivity': {
    caughtBy: [
      "a candidate that asks for 'token' in an election held in 'time' is refused, and both are named",
      "a candidate that asks for 'time' in an election held in 'token' is refused, and both are named",
      'a candidate that asks for another exclusivity is refused by campaign(), with both named',
    ],
    create: () => {
      const held = new Map<string, Exclusivity>()
      return {
        request: ({ election, exclusivity: asked }) => {
          const exclusivity = held.get(election) ?? asked
          held.set(election, exclusivity)
          return { exclusivity }
        },
      }
    },
  },
  'a second candidacy of one session that is never answered': {
    caughtBy: [
      'a session cannot enter an election twice at a time',
      'tokens grow over ten hand-overs between two candidates',
      'a campaign() that is aborted on the way to its win, at any step, leaves nobody leading',
    ],
    create: () => {
      const entered = new Set<string>()
      return {
        enter: ({ candidateId, request }) => {
          const key = `${candidateId} ${request.election}`
          if (!entered.has(key)) return void entered.add(key)
          return {
            leave: () => Promise.resolve('was-not-holder'),
            transfer: () => Promise.resolve('refused'),
            proclaim: () => Promise.resolve('was-not-holder'),
          }
        },
      }
    },
  },
  // unstorage: flags that were never compared with the driver.
  'capabilities that promise less than the documentation': {
    caughtBy: 'the backend declares the documented capabilities',
    capabilities: (healthy) => ({ ...healthy, proclaim: !healthy.proclaim }),
  },
  'a lease raised to the shortest': {
    caughtBy: 'a lease below the shortest is refused with INVALID_OPTIONS',
    share: ({ backend }, request, o) => {
      const { minLeaseMs } = backend.capabilities.limits
      return backend.share({ ...request, leaseMs: Math.max(request.leaseMs ?? 0, minLeaseMs) }, o)
    },
  },
  // Names cleaned and cut, until two elections become one.
  'names made to fit': {
    caughtBy: [
      'a name of exactly the longest length is taken, one byte more is refused with INVALID_NAME',
      'the length of a name counts in bytes, not in characters',
      'a name that is empty or holds control characters is refused with INVALID_NAME',
    ],
    request: ({ election }, { backend }) => {
      const { nameBytes } = backend.capabilities.limits
      const fitting = election.replaceAll(/[^\w/-]/g, '_').slice(0, nameBytes)
      return { election: fitting === '' ? '_' : fitting }
    },
  },
  'names that end at a slash': {
    caughtBy: 'a name with a slash is an election of its own, or refused with INVALID_NAME',
    request: ({ election }) => ({ election: election.split('/')[0] ?? '' }),
  },
  // Stores whose collation ignores case.
  'names that ignore case': {
    caughtBy: 'names that differ only in case or in a prefix are different elections',
    request: ({ election }) => ({ election: election.toLowerCase() }),
  },
  'metadata cut to the limit': {
    caughtBy: 'metadata above the limit is refused with LIMIT_EXCEEDED',
    request: ({ metadata }, { backend }) => {
      const { metadataBytes } = backend.capabilities.limits
      const cut = Object.entries(metadata).map(([key, value]) => [key, value.slice(0, metadataBytes / 2)])
      return { metadata: Object.fromEntries(cut) }
    },
  },
}
