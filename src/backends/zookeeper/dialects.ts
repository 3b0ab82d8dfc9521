/**
 * The three layouts in which other libraries write their candidates into ZooKeeper. They do not mix. Curator sorts a
 * child by the text behind the last `latch-` or `lock-` in its name, or by the whole name if there is none
 * (`LockInternalsSorter`). kazoo includes only children that match its pattern, by their ten digits. So each sees the
 * other's nodes in the wrong place or not at all, and no single name satisfies both.
 */
import { createHash } from 'node:crypto'
import { MandateError } from '../../errors.ts'
import type { Random } from '../../seams/random.ts'

export type ZooKeeperDialect = 'curator-latch' | 'curator-lock' | 'kazoo'

export interface Dialect {
  readonly name: ZooKeeperDialect
  /** The name in the create request. The server appends ten digits. */
  prefix(guid: string): string
  /** Returns the candidates among the children, the leader first, in exactly the order of the native peers. */
  order(children: readonly string[]): readonly string[]
  /** Returns the 32 hex digits that were given to `prefix`, if the name is one of ours. */
  guidOf(name: string): string | undefined
  /**
   * Returns the number that the server appended to a candidate's name. It grows across all dialects of an election.
   * Infinity for other names.
   */
  numberOf(name: string): number
  /** The text that a native peer writes to ask a leader to release the election. */
  readonly revocation: string | undefined
}

function dialect(o: {
  readonly name: ZooKeeperDialect
  readonly prefix: (guid: string) => string
  readonly guid: RegExp
  readonly number: RegExp
  /** Compared by code units, as in Java and Python. Undefined: not a candidate. */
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
 * Candidates of two dialects do not see each other, so both would lead. The second one is refused.
 * @throws INVALID_OPTIONS
 */
export function checkDialect(own: Dialect, children: readonly string[], ownChild: string): void {
  for (const other of Object.values(dialects)) {
    const found = children.find((child) => other.numberOf(child) < own.numberOf(ownChild))
    if (other === own || found === undefined) continue
    const message =
      `this candidate has the dialect '${own.name}', and '${found}' campaigns in the election by '${other.name}' already: ` +
      'neither would see the other, and both would lead; give all candidates of an election one dialect'
    const details = { option: 'dialect', value: own.name, expected: other.name }
    throw new MandateError('INVALID_OPTIONS', message, details)
  }
}

/** The dialect of the oldest candidate among these children, because `checkDialect` refuses the others. By default `own`. */
export function dialectAmong(children: readonly string[], own: Dialect): Dialect {
  const oldest = (each: Dialect): number =>
    children.reduce((least, child) => Math.min(least, each.numberOf(child)), Infinity)
  return Object.values(dialects).reduce((best, each) => (oldest(each) < oldest(best) ? each : best), own)
}

/** The unit of the timeout in a guid, in ms. */
const TIMEOUT_STEP_MS = 10

/**
 * Makes a UUID of version 8 (RFC 9562, §5.8). Twelve digits identify the candidate id, so that its nodes are found
 * without reading them. Six contain the session's timeout, after which the node of a dead process is gone. The rest is
 * random, so that a create whose answer was lost is found again. Native peers use version 4.
 */
export function newGuid(candidateId: string, timeoutMs: number, random: Random): string {
  const chance = `${random.id()}${random.id()}`
  const timeout = Math.ceil(timeoutMs / TIMEOUT_STEP_MS)
    .toString(16)
    .padStart(6, '0')
  return `${candidateTag(candidateId)}8${chance.slice(0, 3)}9${timeout}${chance.slice(-9)}`
}

/** The timeout of the session that made this guid, in ms. Undefined for a native peer, and for Mandate 0.1. */
export function timeoutOf(guid: string): number | undefined {
  return tagOf(guid) !== undefined && guid[16] === '9'
    ? Number.parseInt(guid.slice(17, 23), 16) * TIMEOUT_STEP_MS
    : undefined
}

/** The twelve digits of the candidate id in a guid of ours. Undefined for a native peer. */
export function tagOf(guid: string): string | undefined {
  return guid[12] === '8' ? guid.slice(0, 12) : undefined
}

export function candidateTag(candidateId: string): string {
  return createHash('sha256').update(candidateId).digest('hex').slice(0, 12)
}
