/**
 * Stores the triggers of an application, which may come with every webhook or imported row, so each request counts.
 *
 * A new trigger is always right, because its run begins after it is stored. Joining an earlier trigger is right only if
 * that one has not begun, which takes a record that was read after the call (`withTrigger()`). So the record is read
 * only if the controls may have a trigger to join, and for a job's first trigger, to check that the job exists.
 */
import { Limiter } from '../../waiting/limiter.ts'
import { controlsOf, parseControls, triggersIn, waitingTriggers, withTrigger } from '../format/controls.ts'
import type { Controls, TriggerTimes } from '../format/controls.ts'
import { emptyRecord, readRow, runIn, type StoredJob } from '../format/record.ts'
import { checkJobName } from '../options.ts'
import type { ControlsCopy } from '../store/controls-copy.ts'
import { sharedUntilSent } from '../store/memos.ts'

/** Where each read is a request of its own, triggers for hundreds of jobs must leave room for the renewals. */
const READS_AT_ONCE = 32

export interface TriggersDeps {
  readonly controls: ControlsCopy
  /** Sends a new request. @throws INVALID_OPTIONS if the job cannot be triggered */
  readonly readRecord: (job: string, signal: AbortSignal) => Promise<StoredJob>
  readonly timesFor: (record: StoredJob) => TriggerTimes
  /** While this is false, `timesFor` assumes that the store has just lost writes. */
  readonly hasCheckedForLoss: () => boolean
  withinLimit<T>(job: string, request: (signal: AbortSignal) => Promise<T>): Promise<T>
}

export class Triggers {
  readonly #deps: TriggersDeps
  /** By job, the latest request, and the one that further calls can still share because it has not been sent. */
  readonly #latest = new Map<string, Promise<number>>()
  readonly #unsent = new Map<string, Promise<number>>()
  /** By job, the id of this process's latest trigger. */
  readonly #lastIds = new Map<string, number>()
  readonly #reads = new Limiter(READS_AT_ONCE)
  /** A failure is left to the write that follows. */
  readonly #readControls = sharedUntilSent(() =>
    this.#deps.controls.read().then(parseControls, () => undefined),
  )

  constructor(deps: TriggersDeps) {
    this.#deps = deps
  }

  /**
   * Resolves with the id of the trigger. A run that begins after the last of several calls serves them all, so the calls
   * that arrive while a request is under way share the next one. They must not share the one that is under way, whose run
   * may have begun already.
   */
  async store(job: string): Promise<number> {
    checkJobName(job)
    return this.#unsent.getOrInsertComputed(job, () => {
      const before = Promise.allSettled([this.#latest.get(job)])
      const request: Promise<number> = this.#deps
        .withinLimit(job, async (signal) => {
          await before
          if (this.#unsent.get(job) === request) this.#unsent.delete(job)
          signal.throwIfAborted()
          const id = await this.#store(job, signal)
          this.#lastIds.set(job, id)
          return id
        })
        .finally(() => {
          for (const map of [this.#unsent, this.#latest]) if (map.get(job) === request) map.delete(job)
        })
      this.#latest.set(job, request)
      return request
    })
  }

  async #store(job: string, signal: AbortSignal): Promise<number> {
    const { controls } = this.#deps
    const write = new TriggerWrite(job, this.#deps.timesFor)

    const lastId = this.#lastIds.get(job)
    const mayGoUnread = lastId !== undefined && controls.expectsNoTrigger(job)
    const unread = mayGoUnread ? await controls.tryUnlocked(write.unlessAnotherIsStored(lastId)) : undefined
    if (unread === 'stored' && write.id !== undefined) return write.id
    if (unread === 'unknown') return this.#storeUnlessStored(write, signal)

    const [record, found] = await Promise.all([this.#readRecord(job, signal), this.#readControls()])
    const change = write.after(record)
    // Joining a trigger changes nothing, so it needs neither a write nor the lock.
    if (found !== undefined && change(found) === found) return write.id!

    // Taking the lock checks for a loss, after which a process that has just started can join a trigger too.
    const mayJoinLater =
      !this.#deps.hasCheckedForLoss() &&
      found !== undefined &&
      waitingTriggers(controlsOf(found, job), record).length > 0
    const result = unread === 'needs-lock' || mayJoinLater ? 'needs-lock' : await controls.tryUnlocked(change)
    if (result === 'unknown') return this.#storeUnlessStored(write, signal)
    if (result === 'needs-lock') await controls.update(change, { signal })
    return write.id!
  }

  #readRecord(job: string, signal: AbortSignal): Promise<StoredJob> {
    return this.#reads.run(() => this.#deps.readRecord(job, signal), { signal })
  }

  /** The answer to a write was lost. If that write was stored, its run may be over, and another one would repeat it. */
  async #storeUnlessStored(write: TriggerWrite, signal: AbortSignal): Promise<number> {
    const { controls } = this.#deps
    const { job } = write
    const sent = write.mayRepeatAnId ? undefined : write.id
    const record = await this.#readRecord(job, signal)
    const runs = (record.history ?? []).map(readRow).filter(({ kind }) => kind === 'trigger')
    if (sent !== undefined && [runIn(record, 'trigger'), ...runs].some(({ tick }) => tick === sent))
      return sent
    // If the trigger is stored and has not begun, this joins it.
    await controls.update(write.after(record), { signal })
    return write.id!
  }
}

/** The changes that store one trigger. A change may be tried on several texts, so its last call sets `id`. */
class TriggerWrite {
  readonly job: string
  id: number | undefined
  /**
   * Whether `id` was counted on from controls that may be out of date, as happens while another clock is ahead. An earlier
   * trigger may then have the same id, so a run under it does not prove that this write was stored.
   */
  mayRepeatAnId = false
  readonly #timesFor: TriggersDeps['timesFor']

  constructor(job: string, timesFor: TriggersDeps['timesFor']) {
    this.job = job
    this.#timesFor = timesFor
  }

  /** `record` must have been read after the call of `trigger()`. */
  after(record: StoredJob): (controls: Controls) => Controls {
    return (controls) => {
      const changed = withTrigger(controls, record, this.#timesFor(record))
      this.id = triggersIn(controlsOf(changed, this.job)).at(-1)!.id
      this.mayRepeatAnId = false
      return changed
    }
  }

  /**
   * Adds a trigger without a record, or else changes nothing. Controls that lack `lastId` have lost data, and only the
   * record then knows which ids have run.
   */
  unlessAnotherIsStored(lastId: number): (controls: Controls) => Controls {
    return (controls) => {
      this.id = undefined
      const isClear = controls.lastId >= lastId && triggersIn(controlsOf(controls, this.job)).length === 0
      if (!isClear) return controls
      const changed = this.after(emptyRecord(this.job))(controls)
      this.mayRepeatAnId = changed.lastId === controls.lastId + 1
      return changed
    }
  }
}
