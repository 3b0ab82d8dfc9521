/**
 * The three layouts in which other libraries write their candidates to ZooKeeper. They cannot be mixed.
 *
 * Curator sorts a child by the text after the last `latch-` or `lock-` in its name, or by the whole name if there is
 * none (`LockInternalsSorter`). kazoo considers only children that match its pattern, and sorts them by their ten
 * digits. Each therefore sees the other's nodes in the wrong place or not at all, and no single name satisfies both.
 */
import { createHash } from 'node:crypto'
import { MandateError } from '../../errors.ts'
import type { Random } from '../../seams/random.ts'

export type ZooKeeperDialect = 'curator-latch' | 'curator-lock' | 'kazoo'

export interface Dialect {
  readonly name: ZooKeeperDialect
  /** The name in the create request. The server appends ten digits. */
  prefix(guid: string): string
  /**
   * Returns the candidates among the children, leader first, in exactly the order that the dialect's own library
   * uses.
   */
  order(children: readonly string[]): readonly string[]
  /** Returns the 32 hex digits that were given to `prefix`, if the name is one of ours. */
  guidOf(name: string): string | undefined
  /**
   * Returns the sequence number that the server appended to a candidate's name, or Infinity for other names. All
   * dialects in an election share one sequence.
   */
  numberOf(name: string): number
  /** The text that the dialect's own library writes to ask a leader to resign. */
  readonly revocation: string | undefined
}

function dialect(o: {
  readonly name: ZooKeeperDialect
  readonly prefix: (guid: string) => string
  readonly guid: RegExp
  readonly number: RegExp
  /**
   * Returns the key to sort by, or undefined for a child that is not a candidate. Keys are compared by code unit, as
   * in Java and Python.
   */
  readonly sortKey: (child: string) => string | undefined
  readonly revocation?: string | undefined
}): Dialect {
  return {
    name: o.name,
    prefix: o.prefix,
    revocation: o.revocation,
    order: (children) =>
      children
        .flatMap((name) => {
          const key = o.sortKey(name)
          return key === undefined ? [] : [{ name, key }]
        })
        .toSorted((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
        .map(({ name }) => name),
    guidOf: (child) => o.guid.exec(child)?.[1]?.replaceAll('-', ''),
    numberOf: (child) => Number(o.number.exec(child)?.[1] ?? Infinity),
  }
}

function curator(name: ZooKeeperDialect, word: string, revocation?: string): Dialect {
  return dialect({
    name,
    prefix: (guid) => `_c_${guid.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}-${word}`,
    guid: /^_c_([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})-/,
    number: new RegExp(`${word}(-?\\d{10})$`),
    sortKey: (child) => child.split(word).at(-1),
    revocation,
  })
}

const KAZOO_NUMBER = /__lock__(-?\d{10})$/

export const dialects: Readonly<Record<ZooKeeperDialect, Dialect>> = {
  'curator-latch': curator('curator-latch', 'latch-'),
  // `Revoker.attemptRevoke` writes this into the leader's node.
  'curator-lock': curator('curator-lock', 'lock-', '__REVOKE__'),
  kazoo: dialect({
    name: 'kazoo',
    prefix: (guid) => `${guid}__lock__`,
    guid: /^([0-9a-f]{32})__lock__/,
    number: KAZOO_NUMBER,
    sortKey: (child) => KAZOO_NUMBER.exec(child)?.[1],
  }),
}

/**
 * Rejects a candidate if one of another dialect was there first. They would not see each other, and both would lead.
 * @throws INVALID_OPTIONS
 */
export function checkDialect(own: Dialect, children: readonly string[], ownChild: string): void {
  for (const other of Object.values(dialects)) {
    const found = children.find((child) => other.numberOf(child) < own.numberOf(ownChild))
    if (other === own || found === undefined) continue
    const message =
      `this candidate uses the dialect '${own.name}', but '${found}' is already in the election with '${other.name}': ` +
      'neither would see the other, and both would lead; give all candidates of an election the same dialect'
    const details = { option: 'dialect', value: own.name, expected: other.name }
    throw new MandateError('INVALID_OPTIONS', message, details)
  }
}

/**
 * Returns the dialect of the oldest candidate, since `checkDialect` rejects the others, or `own` if there is none.
 */
export function dialectAmong(children: readonly string[], own: Dialect): Dialect {
  const oldest = (each: Dialect): number =>
    children.reduce((least, child) => Math.min(least, each.numberOf(child)), Infinity)
  return Object.values(dialects).reduce((best, each) => (oldest(each) < oldest(best) ? each : best), own)
}

/** The unit of the timeout in a guid, in ms. */
const TIMEOUT_STEP_MS = 10

/**
 * Makes a version 8 UUID (RFC 9562, §5.8), whereas other libraries use version 4. Twelve digits are a hash of the
 * candidate id, so that its nodes can be found without reading them. Six hold the session timeout, after which a dead
 * process's node is gone. The rest is random, so that a node can be found again if the answer to its creation was
 * lost.
 */
export function newGuid(candidateId: string, timeoutMs: number, random: Random): string {
  const chance = `${random.id()}${random.id()}`
  const timeout = Math.ceil(timeoutMs / TIMEOUT_STEP_MS)
    .toString(16)
    .padStart(6, '0')
  return `${candidateTag(candidateId)}8${chance.slice(0, 3)}9${timeout}${chance.slice(-9)}`
}

/**
 * Returns the timeout of the session that made this guid, in ms. Guids of other libraries and of Mandate 0.1 have
 * none.
 */
export function timeoutOf(guid: string): number | undefined {
  return tagOf(guid) !== undefined && guid[16] === '9'
    ? Number.parseInt(guid.slice(17, 23), 16) * TIMEOUT_STEP_MS
    : undefined
}

/** Returns the hash of the candidate id in a guid, or undefined if another library made it. */
export function tagOf(guid: string): string | undefined {
  return guid[12] === '8' ? guid.slice(0, 12) : undefined
}

export function candidateTag(candidateId: string): string {
  return createHash('sha256').update(candidateId).digest('hex').slice(0, 12)
}
