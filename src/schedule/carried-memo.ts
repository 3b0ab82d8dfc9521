import type { Backend, LeaderRecord, Memo, MemoChange, Metadata } from '../contract/backend.ts'
import { SHOWN_MEMO } from '../contract/memo.ts'
import { deferred } from '../waiting/deferred.ts'
import type { Leadership } from '../election/leadership.ts'
import { writeGap } from './ticks.ts'

/** How far an earlier leader's clock may have been ahead, so that it ran ticks that are not due here yet. */
const CLOCKS_DIFFER_MS = 5000

interface Observation {
  close(): Promise<void>
}

/**
 * A memo for a backend that cannot store one. Each leader publishes it in its metadata, and every replica keeps the
 * last one that it saw. It is therefore lost when no replica is left.
 */
export class CarriedMemo implements Memo {
  /** How many bytes the metadata has room for. */
  readonly bytesMax: number
  readonly #backend: Backend
  readonly #election: string
  readonly #metadata: Metadata
  #text: string | null = null
  readonly #startedMs: number
  #hadContact = false
  #isCutOff = false
  #leadership: Leadership | undefined
  #observation: Promise<Observation> | undefined

  /** `metadata` is the candidate's own, which is published along with the memo. */
  constructor(backend: Backend, election: string, metadata: Metadata = {}) {
    this.#backend = backend
    this.#election = election
    this.#metadata = metadata
    this.#startedMs = backend.env.clock.wallMs()
    const taken = [SHOWN_MEMO, ...Object.entries(metadata).flat()].join('')
    this.bytesMax = backend.capabilities.limits.metadataBytes - Buffer.byteLength(taken)
    // If it fails, the next read tries again.
    this.#observe().catch(() => undefined)
  }

  /**
   * Republishes the previous leader's memo, for replicas that start later. It never rejects, because the next write
   * publishes the memo too.
   */
  async inherit(leadership: Leadership): Promise<void> {
    this.#leadership = leadership
    try {
      await this.#observe()
      // The election may be won before the observer has contact again.
      this.#regainContact()
      const text = this.#text
      if (text !== null) await this.write(this.#election, { from: text, to: text })
    } catch {
      return
    }
  }

  async read(): Promise<string | null> {
    await this.#observe()
    return this.#text
  }

  async write(_election: string, { from, to }: Omit<MemoChange, 'token'>): Promise<void> {
    if (this.#text !== from) return
    const answer = await this.#leadership?.proclaim({ ...this.#metadata, [SHOWN_MEMO]: to })
    if (answer === 'done') this.#text = to
  }

  async close(): Promise<void> {
    const observation = await this.#observation?.catch(() => undefined)
    await observation?.close()
  }

  #observe(): Promise<Observation> {
    return (this.#observation ??= this.#open().catch((error: unknown) => {
      this.#observation = undefined
      throw error
    }))
  }

  /**
   * Records a gap after a loss of contact, during which a leader may have begun ticks and gone. Only the memo of a
   * later leader can tell which ticks.
   */
  #regainContact(): void {
    if (this.#isCutOff) {
      // A replica that has never had contact limits the gap to the time since its start. Otherwise it would skip
      // earlier ticks, which a replica that started just now would run.
      const fromMs = this.#hadContact ? undefined : this.#startedMs
      const untilMs = this.#backend.env.clock.wallMs() + CLOCKS_DIFFER_MS
      this.#text = writeGap(this.#text, { fromMs, untilMs }, this.bytesMax)
    }
    this.#isCutOff = false
    this.#hadContact = true
  }

  /**
   * Observes the election, and resolves once its current state is known. It uses the backend's observer, because an
   * `Election` would skip states that change quickly.
   */
  async #open(): Promise<Observation> {
    const { observer, leave } = await this.#backend.shareObserver({})
    const known = deferred<void>()
    const led = ({ metadata }: LeaderRecord): void => {
      this.#regainContact()
      // A newly elected leader has not published a memo yet.
      this.#text = metadata[SHOWN_MEMO] ?? this.#text
      known.resolve()
    }
    const vacant = (): void => {
      this.#regainContact()
      known.resolve()
    }
    const unknown = (): void => {
      this.#isCutOff = true
      known.resolve()
    }
    const { close } = observer.observe(this.#election, { led, vacant, unknown })
    await known.promise
    return {
      close: () => {
        close()
        return leave()
      },
    }
  }
}
