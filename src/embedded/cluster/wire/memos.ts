/**
 * Stores one memo per election for the cluster's clients (`Backend.memo`), independently of the engine. Clients read
 * from a majority of the peers, and write the newest version back to those that lack it. A peer also sends its memos to
 * each peer that it connects to.
 */
import { MandateError, messageOf } from '../../../errors.ts'
import type { StoredFile } from '../../../seams/storage.ts'
import { jsonCodec } from './codec.ts'
import { election, memoVersion, type MemoField, type MemoVersion } from './fields.ts'
import type { PeerStatus } from './messages.ts'
import { withOwnProblem } from './peer-problem.ts'
import { list, object } from './shapes.ts'

/** A status request, which is the same for all engines, as is its answer. */
export interface StatusQuery {
  readonly type: 'status'
  readonly id: number
  /** Null asks for all elections. */
  readonly election: string | null
  readonly memo?: MemoField
}

export interface StatusResponse {
  readonly type: 'status'
  readonly id: number
  readonly status: PeerStatus
  readonly memo?: MemoField
}

/** Whether the message is a status request that does not also write a memo. */
export function isReading(message: { readonly type: string }): boolean {
  return message.type === 'status' && (message as StatusQuery).memo?.newest === undefined
}

export function newerOf(a: MemoVersion | undefined, b: MemoVersion | undefined): MemoVersion | undefined {
  if (a === undefined || b === undefined) return a ?? b
  if (a.token !== b.token) return a.token > b.token ? a : b
  if (a.number !== b.number) return a.number > b.number ? a : b
  return b.isRetired === true && a.isRetired !== true ? b : a
}

interface MemosHost {
  report(failure: { readonly during: string; readonly error: unknown }): void
  /** Runs the task on the peer's event queue. */
  enqueue(task: () => void): void
}

/**
 * Each write replaces the whole file, so a peer admits this many job records. Lists and controls are counted apart from
 * them, because `forget()` must be able to write those in a cluster that is full.
 */
export const MEMOS_MAX = 1000

const isJobRecord = (name: string): boolean => name.includes('.job.') && !name.endsWith('.jobs')

const memos = jsonCodec('memos', list(object({ election, memo: memoVersion }), Infinity))

/** @throws if the file is damaged */
export function readMemos(file: StoredFile | undefined): ReturnType<typeof memos.decode> {
  const content = file?.read()
  return content === undefined ? [] : memos.decode(content)
}

export class Memos {
  readonly #host: MemosHost
  readonly #file: StoredFile | undefined
  readonly #memos = new Map<string, MemoVersion>()
  #isSaved = true
  /** Whether a write is waiting for the previous one. It will include all changes made until it starts. */
  #isQueued = false
  /** Why the last write failed. */
  #problem: string | undefined
  #saving: Promise<void> = Promise.resolve()

  /** Without a `file`, the memos are lost when this process ends. */
  constructor(file: StoredFile | undefined, host: MemosHost) {
    this.#host = host
    this.#file = file
    try {
      for (const { election: name, memo } of readMemos(file)) this.#memos.set(name, memo)
    } catch (error) {
      const reason = messageOf(error)
      const message = `the file 'memos' in the data directory cannot be read (${reason}), so this peer has forgotten which ticks of jobs ran. Unless a majority of the peers knows them, a tick may run again. The next tick replaces the file`
      const details = { file: 'memos', offset: 0, reason }
      host.report({
        during: 'reading the memos of elections',
        error: new MandateError('DATA_CORRUPT', message, details, { cause: error }),
      })
    }
  }

  /** Answers a status request, adding the memo to the engine's `status` if it was asked for. */
  answer(
    link: { send(message: StatusResponse): void },
    { id, election: name, memo }: StatusQuery,
    status: PeerStatus,
    quorums?: MemoField['quorums'],
  ): void {
    if (memo === undefined || name === null) {
      // Retry a failed write here, because no job may be left to trigger it.
      if (this.#problem !== undefined) this.#save().catch(() => undefined)
      const listed = name === null ? this.#withNames(status) : status
      return link.send({ type: 'status', id, status: withOwnProblem(listed, this.#problem) })
    }
    const known = this.#memos.get(name)
    const newest = newerOf(known, memo.newest)
    if (newest !== undefined && newest !== known) {
      // Only a first write is refused. Any other may be of a memo that a majority has, and is taken beyond the limit.
      if (known === undefined && !this.#makeRoomFor(name) && memo.isFirst === true)
        return link.send({ type: 'status', id, status, memo: { isFull: true } })
      this.#memos.delete(name)
      this.#memos.set(name, newest)
      this.#isSaved = false
    }
    // Persist the memo before answering, because the client acts on it.
    this.#save().then(
      () =>
        this.#host.enqueue(() =>
          link.send({
            type: 'status',
            id,
            status,
            memo: { ...(newest && { newest }), ...(quorums && { quorums }) },
          }),
        ),
      () => undefined,
    )
  }

  /** Each election with its memo, the oldest first. */
  get all(): readonly (readonly [string, MemoVersion])[] {
    return [...this.#memos]
  }

  /** Waits for the last write. */
  close(): Promise<void> {
    return this.#saving.catch(() => undefined)
  }

  /** Tools find single jobs through their list, so the answer does not grow with their number. */
  #withNames(status: PeerStatus): PeerStatus {
    const names = [...this.#memos.keys()].filter((name) => !isJobRecord(name))
    return names.length === 0 ? status : { ...status, memos: names }
  }

  /** Drops the oldest retired memos until another one fits. Returns false if too few are retired. */
  #makeRoomFor(name: string): boolean {
    const alike = [...this.#memos].filter(([other]) => isJobRecord(other) === isJobRecord(name))
    const excess = alike.length + 1 - MEMOS_MAX
    if (excess <= 0) return true
    const retired = alike.filter(([, memo]) => memo.isRetired === true)
    if (retired.length < excess) return false
    for (const [other] of retired.slice(0, excess)) this.#memos.delete(other)
    return true
  }

  #save(): Promise<void> {
    if (this.#isSaved || this.#isQueued) return this.#saving
    this.#isQueued = true
    const write = async (): Promise<void> => {
      this.#isQueued = false
      this.#isSaved = true
      try {
        const all = [...this.#memos].map(([name, memo]) => ({ election: name, memo }))
        await this.#file?.write(memos.encode(all))
        this.#problem = undefined
      } catch (error) {
        this.#isSaved = false
        const problem = `it cannot write the file 'memos', which jobs need: ${messageOf(error)}`
        if (problem !== this.#problem) this.#host.report({ during: 'writing the memos of elections', error })
        this.#problem = problem
        throw error
      }
    }
    return (this.#saving = this.#saving.then(write, write))
  }
}
