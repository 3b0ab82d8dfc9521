import type { Mark, NamedRow, SessionRow } from '../../../src/backends/database/election-table.ts'
import type { ManualClock } from '../../../src/testing/manual-clock.ts'

export type StoredRow = Omit<NamedRow, 'sessionRow'>

export interface StoredMark extends Mark {
  readonly name: string
}

export interface ServerKind {
  /** @default true */
  readonly hasIdentity?: boolean
  /** @default true */
  readonly hasNotifications?: boolean
  /**
   * For a replica set, whose writes survive a failover: where its time comes from. Its clients have a pool of
   * connections.
   */
  readonly timeFrom?: 'primary' | 'routers' | undefined
}

/** A database in memory that can lose its recent writes, be wiped or replaced, and step its clock. */
export class ModelServer {
  readonly clock: ManualClock
  readonly hasIdentity: boolean
  readonly hasNotifications: boolean
  readonly timeFrom: ServerKind['timeFrom']
  readonly store = new Map<'scope' | 'isNew', string>()
  /** By candidate id. */
  readonly sessions = new Map<string, SessionRow>()
  readonly rows = new Map<string, StoredRow>()
  /** The rows that an open transaction holds. Bids, releases and updates skip them. */
  readonly locked = new Set<string>()
  /** By id. Only a replica set has marks. */
  readonly marks = new Map<string, StoredMark>()
  /** The ids of the marks that an open transaction holds. It can commit for as long as its mark is among them. */
  readonly heldMarks = new Set<string>()
  /** False if the server refuses to abort a transaction. */
  mayAbort = true
  readonly listeners = new Set<(notification: string) => void>()
  /** Like SQL tables, it knows when it is created for the first time. */
  hasExisted = false
  /** How far the router of the current request is ahead. */
  routerAheadMs = 0
  /** The node of a cluster that the current request has reached. */
  node = ''
  #generation = 1
  #term = 1
  readonly #undo: { readonly atMs: number; readonly run: () => void }[] = []

  constructor(
    clock: ManualClock,
    { hasIdentity = true, hasNotifications = true, timeFrom }: ServerKind = {},
  ) {
    this.clock = clock
    this.hasIdentity = hasIdentity
    this.hasNotifications = hasNotifications
    this.timeFrom = timeFrom
  }

  get nowUs(): number {
    return Math.floor((this.clock.wallMs() + this.routerAheadMs) * 1000)
  }

  get clockId(): string | null | undefined {
    return this.timeFrom && (this.timeFrom === 'routers' ? null : `primary-${this.#term}`)
  }

  get identity(): string | null {
    return this.hasIdentity ? `server-${this.#generation}${this.node}` : null
  }

  /** Undefined deletes the entry. */
  write<K, V>(map: Map<K, V>, key: K, value: V | undefined): void {
    const set = (to: V | undefined): void => void (to === undefined ? map.delete(key) : map.set(key, to))
    const before = map.get(key)
    this.#undo.push({ atMs: this.clock.trueMs(), run: () => set(before) })
    set(value)
  }

  read(name: string): NamedRow {
    const row = this.rows.get(name) ?? { name, token: 0n, session: null, holder: null, metadata: null }
    const session = this.sessions.get(row.holder ?? '')
    return { sessionRow: session?.id === row.session ? session : null, ...row }
  }

  announce(token: bigint | '-', by: string, name: string): void {
    for (const listener of this.listeners) listener(`${token} ${by} ${name}`)
  }

  /** Restores a backup of this age in place, so the identity stays. */
  restore(ageMs: number): void {
    while ((this.#undo.at(-1)?.atMs ?? -Infinity) > this.clock.trueMs() - ageMs) this.#undo.pop()?.run()
    this.store.delete('isNew')
    this.heldMarks.clear()
  }

  /** Promotes a replica that lags by `lagMs`. */
  promote(lagMs: number): void {
    this.restore(lagMs)
    this.#generation++
  }

  /** Elects another primary of a replica set, which has every write but another clock. */
  failOver(aheadMs: number): void {
    this.#term++
    this.heldMarks.clear()
    this.clock.stepWall(aheadMs)
  }

  wipe(): void {
    this.restore(Infinity)
  }

  /** Frees a candidate's elections in token mode, as PostgreSQL does when its connection ends. */
  disconnect(candidateId: string): void {
    for (const row of this.rows.values()) {
      if (row.holder !== candidateId || row.session === null || row.exclusivity !== 'token') continue
      this.write(this.rows, row.name, { ...row, session: null, token: row.token + 1n })
      this.announce(row.token + 1n, row.session, row.name)
    }
  }
}
