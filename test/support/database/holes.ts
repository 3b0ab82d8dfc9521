import type { NamedRow, View } from '../../../src/backends/database/election-table.ts'
import type { ModelProcess } from './model-process.ts'

/**
 * The documented hole, as a rule for the simulation and the trials. For one lease after an in-place restore, the
 * deletion of a row or a forward step of the server's clock, a process that has nothing to compare with may lead too
 * early.
 */
export class Holes {
  readonly #leaseMs: number
  /** The true times at which the server last renewed each process's session, and last sent it the time. */
  readonly #renewedAtMs = new Map<ModelProcess, number>()
  readonly #readAtMs = new Map<ModelProcess, number>()
  /** The token that each process last read in each row. */
  readonly #tokens = new Map<ModelProcess, Map<string, bigint>>()
  readonly #events: {
    readonly type: 'restore' | 'deletion' | 'step'
    readonly atMs: number
    readonly witnesses: ReadonlySet<ModelProcess>
    isOpenToAll: boolean
  }[] = []
  #steppedAtMs = 0

  /** `leaseMs` is the lease of the backends. */
  constructor(leaseMs: number) {
    this.#leaseMs = leaseMs
  }

  watch(process: ModelProcess): void {
    const { fate, clock } = process
    const tokens = new Map<string, bigint>()
    this.#tokens.set(process, tokens)
    let sentAtMs = 0
    process.fate = (operation) => {
      sentAtMs = clock.trueMs()
      // A process that deletes a living session makes its elections vacant for everybody.
      if (operation === 'leave' || operation === 'purge')
        for (const event of this.#events)
          event.isOpenToAll ||= event.type === 'step' && !event.witnesses.has(process)
      return fate(operation)
    }
    process.answered = (operation, answer, atMs) => {
      // The driver drops an answer that it has stopped waiting for.
      if (operation !== 'sync' || answer === undefined || clock.trueMs() - sentAtMs > this.#leaseMs / 4)
        return
      const { isRenewed, candidateSession, nowUs, rows } = answer as View
      for (const { name, token } of rows) tokens.set(name, token)
      this.#readAtMs.set(process, atMs)
      if (isRenewed) this.#renewedAtMs.set(process, atMs)
      else if (candidateSession !== null && candidateSession.expiresAtUs <= nowUs)
        this.#renewedAtMs.delete(process)
    }
  }

  restored(nowMs: number, ageMs: number): void {
    this.#add('restore', nowMs, this.#renewedAtMs, nowMs - ageMs)
  }

  /** `row` is what the row held before. */
  deleted(nowMs: number, { name, token }: NamedRow): void {
    const readers = [...this.#tokens].flatMap(([process, read]) =>
      read.get(name) === token ? [process] : [],
    )
    this.#events.push({ type: 'deletion', witnesses: new Set(readers), atMs: nowMs, isOpenToAll: false })
  }

  stepped(nowMs: number, byMs: number): void {
    if (byMs > 0) this.#add('step', nowMs, this.#readAtMs, this.#steppedAtMs)
    this.#steppedAtMs = nowMs
  }

  /** `leaseMs` is the longest lease of the election. */
  excuses(winner: ModelProcess, nowMs: number, leaseMs: number): boolean {
    return this.#events.some(
      ({ atMs, witnesses, isOpenToAll }) => nowMs < atMs + leaseMs && (isOpenToAll || !witnesses.has(winner)),
    )
  }

  #add(
    type: 'restore' | 'step',
    nowMs: number,
    contacts: ReadonlyMap<ModelProcess, number>,
    afterMs: number,
  ): void {
    const witnesses = new Set([...contacts].flatMap(([process, atMs]) => (atMs > afterMs ? [process] : [])))
    this.#events.push({ type, witnesses, atMs: nowMs, isOpenToAll: false })
  }
}
