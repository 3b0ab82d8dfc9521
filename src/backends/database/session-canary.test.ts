/** Maps what a process finds in its own row to a sign of data loss. */
import { describe, expect, it } from 'vitest'
import type { View } from './election-table.ts'
import { examine, type Expected, type Finding } from './session-canary.ts'

/** All times are in ms since the last answered renewal was sent. Unless a case says otherwise, both clocks agree. */
interface Case {
  /** The expiry in the row, or null if there is no row. @default the one that was written */
  readonly expiryMs?: number | null
  readonly rowId?: string
  readonly nowMs?: number
  readonly serverMs?: number
  readonly wallMs?: number
  readonly backendLeaseMs?: number
  /** The last expiry was a rolled-back one, whose age is unknown. */
  readonly wasRolledBack?: boolean
  /** The TTL that the last answered renewal gave the session. A standby's is three leases. @default one lease */
  readonly ttlMs?: number
  readonly leaseMs?: number
  readonly replacedMs?: number
  /** The TTL that this request asks for, if it is a renewal. */
  readonly askedMs?: number
  readonly hasUnanswered?: boolean
  readonly view?: Partial<View>
}

function find(given: Case): Finding {
  const { leaseMs = 1000, ttlMs = leaseMs, expiryMs = ttlMs, nowMs = 100, serverMs = nowMs } = given
  const { rowId = 'mine', replacedMs, askedMs, hasUnanswered = false } = given
  // The two clocks have different origins, so that mixing them up shows.
  const us = (ms: number): number => (7_000_000 + ms) * 1000
  const sentAtMs = 5000
  const renewal = { sentAtMs: sentAtMs + 50, forMs: leaseMs }
  const expected: Expected = {
    id: 'mine',
    leaseMs,
    scope: 'store',
    written: { sentAtMs: given.wasRolledBack ? -Infinity : sentAtMs, forMs: ttlMs, expiresAtUs: us(ttlMs) },
    wallAgeMs: given.wallMs ?? nowMs,
    waitMs: given.backendLeaseMs ?? leaseMs,
    replacedUs: replacedMs === undefined ? [] : [us(replacedMs)],
    unanswered: hasUnanswered ? renewal : undefined,
    unconfirmedRenewal: hasUnanswered || askedMs !== undefined ? renewal : undefined,
    askedMs,
  }
  const view: View = {
    scope: 'store',
    identity: 'server',
    nowUs: us(serverMs),
    candidateSession: expiryMs === null ? null : { id: rowId, leaseMs, expiresAtUs: us(expiryMs) },
    isRenewed: false,
    longest: { leaseMs },
    rows: [],
    ...given.view,
  }
  return examine(view, sentAtMs + nowMs, expected)
}

const gone = { expiryMs: null }
const standby = { ttlMs: 3000 }
const afterSilence = { hasUnanswered: true }
const router = { view: { clockId: null } }

const TABLE: readonly (readonly [Finding['verdict'], Finding['sign'], string, Case])[] = [
  ['renewed', 'none', 'a renewal succeeds', { askedMs: 1000, expiryMs: 1100, view: { isRenewed: true } }],
  ['unchanged', 'none', 'a read finds the last expiry', {}],
  ['unchanged', 'none', 'an unanswered renewal has not arrived', afterSilence],
  ['late-renewal', 'none', 'an unanswered renewal has arrived', { ...afterSilence, expiryMs: 1050 }],
  ['late-renewal', 'none', 'the table has repeated this renewal', { askedMs: 1000, expiryMs: 1100 }],
  ['late-renewal', 'none', "a bid has cut a standby's life", { ...standby, ...afterSilence, expiryMs: 1000 }],
  ['rolled-back', 'lost', 'a read finds an older expiry', { expiryMs: 700 }],
  ['rolled-back', 'lost', 'a renewal finds an older expiry', { askedMs: 1000, expiryMs: 999 }],
  ['rolled-back', 'lost', 'no renewal explains a later expiry', { expiryMs: 1050 }],
  [
    'rolled-back',
    'lost',
    'the expiry is too early for a bid',
    { ...standby, ...afterSilence, expiryMs: 999 },
  ],
  [
    'rolled-back',
    'lost',
    "a standby's replaced expiry is back",
    { ...standby, ...afterSilence, replacedMs: 2000, expiryMs: 2000 },
  ],
  ['vanished', 'lost', 'the row is gone before its expiry', { ...gone, nowMs: 999 }],
  ['vanished', 'lost', 'another session has the row before its expiry', { rowId: 'other' }],
  ['vanished', 'lost', 'the row is gone soon after an unanswered renewal', { ...gone, ...afterSilence }],
  ['vanished', 'lost', "a standby's row is gone after two leases", { ...gone, ...standby, nowMs: 2000 }],
  ['vanished', 'lost', "only a router's clock is past the expiry", { ...gone, ...router, serverMs: 5000 }],
  ['evicted', 'away', "the process's clock has reached the expiry", { ...gone, nowMs: 1000, serverMs: 900 }],
  ['evicted', 'away', "the server's clock has reached the expiry", { ...gone, serverMs: 1000 }],
  ['evicted', 'away', 'another session has the row after its expiry', { rowId: 'other', nowMs: 1500 }],
  [
    'evicted',
    'away',
    "an unanswered bid may have cut a standby's life",
    { ...gone, ...standby, ...afterSilence, nowMs: 2000 },
  ],
  [
    'evicted',
    'away',
    "this bid may have cut a standby's life",
    { ...gone, ...standby, askedMs: 1000, nowMs: 2000 },
  ],
  ['evicted', 'away', 'the row is gone after ten leases', { ...gone, nowMs: 10_000 }],
  ['evicted', 'away', "the backend's lease is longer", { ...gone, nowMs: 15_000, backendLeaseMs: 2000 }],
  ['evicted', 'away', "only the server's clock has jumped", { ...gone, serverMs: 60_000 }],
  ['evicted', 'away', 'only the wall clock has jumped', { ...gone, nowMs: 2000, wallMs: 60_000 }],
  ['evicted', 'away', 'the row is gone soon after a rollback', { ...gone, wasRolledBack: true }],
  ['swept', 'long-away', 'the row is gone after more than ten leases', { ...gone, nowMs: 10_001 }],
  ['swept', 'long-away', 'a router reports that', { ...gone, ...router, nowMs: 10_001 }],
  [
    'swept',
    'long-away',
    'a freeze has stopped the monotonic clock',
    { ...gone, wallMs: 10_001, serverMs: 10_001 },
  ],
]

describe("a process's own row", () => {
  it.for(TABLE)('is %s (sign: %s) if %s', ([verdict, sign, , given]) => {
    expect(find(given)).toMatchObject({ verdict, sign })
  })
})

it.for<['lives on' | 'ends', string, Case]>([
  ['lives on', 'its row has not expired', { nowMs: 999 }],
  ['lives on', 'its row was rolled back, but has not expired', { expiryMs: 700 }],
  ['lives on', "only a router's clock is past the expiry", { ...router, serverMs: 5000 }],
  ['ends', 'its row has expired', { serverMs: 1000 }],
  ['ends', 'its row is gone', gone],
  ['ends', 'another session has its row', { rowId: 'other' }],
  ['ends', 'the store has another scope', { view: { scope: 'other' } }],
])('a session %s if %s', ([outcome, , given]) => {
  expect(find(given).isAlive).toBe(outcome === 'lives on')
})

it.for<['trusted' | 'suspected', string, Case]>([
  ['trusted', 'a fifth of a lease', { nowMs: 200 }],
  ['suspected', 'more than a fifth of a lease', { nowMs: 201 }],
  ['trusted', '2 s of a long lease', { leaseMs: 60_000, nowMs: 2000 }],
  ['suspected', 'more than 2 s of a long lease', { leaseMs: 60_000, nowMs: 2001 }],
  ['suspected', 'an unanswered renewal', afterSilence],
])('a server without an identity is %s after %s', ([outcome, , given]) => {
  expect(find({ ...given, view: { identity: null } }).isUnwatched).toBe(outcome === 'suspected')
  expect(find(given).isUnwatched).toBe(false)
})
