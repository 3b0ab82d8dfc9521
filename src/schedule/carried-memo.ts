import type { Backend, LeaderRecord, Memo, MemoChange, Metadata } from '../contract/backend.ts'
import { SHOWN_MEMO } from '../contract/memo.ts'
import { deferred } from '../waiting/deferred.ts'
import type { Leadership } from '../election/leadership.ts'
import { writeGap } from './ticks.ts'

/** How far the clock of an earlier leader may be ahead, so that it ran ticks which are not due here yet. */
const CLOCKS_DIFFER_MS = 5000

interface Observation {
  close(): Promise<void>
}

/**
 * A memo for a backend that cannot keep one. Each leader shows it in its metadata, and every replica keeps what it saw there last. So it is
 * forgotten when no replica is left.
 */
export class CarriedMemo implements Memo {
  /** What the metadata has room for. */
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

  /** `metadata`: what the leader shows besides. */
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

  /** Shows the memo of the leader before, for replicas that start later. Never rejects: the next write shows it as well. */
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

  /** A leader may have begun ticks and ended while this replica had no contact. Only the memo of a later leader tells which. */
  #regainContact(): void {
    if (this.#isCutOff) {
      // Before its first contact, a replica remembers as little as one that starts later.
      const fromMs = this.#hadContact ? undefined : this.#startedMs
      const untilMs = this.#backend.env.clock.wallMs() + CLOCKS_DIFFER_MS
      this.#text = writeGap(this.#text, { fromMs, untilMs }, this.bytesMax)
    }
    this.#isCutOff = false
    this.#hadContact = true
  }

  /** Resolves when the present leader is known. An election would leave out what changes fast. */
  async #open(): Promise<Observation> {
    const { observer, leave } = await this.#backend.shareObserver({})
    const known = deferred<void>()
    const led = ({ metadata }: LeaderRecord): void => {
      this.#regainContact()
      // A leader that was just elected shows none yet.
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
