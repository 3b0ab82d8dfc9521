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
  return a.number >= b.number ? a : b
}

interface MemosHost {
  report(failure: { readonly during: string; readonly error: unknown }): void
  /** Runs the task on the peer's event queue. */
  enqueue(task: () => void): void
}

/** Each write replaces the whole file. Beyond this number, the memo that was written longest ago is forgotten. */
const MEMOS_MAX = 1000
const MEMOS_NEAR_MAX = 900

const memos = jsonCodec('memos', list(object({ election, memo: memoVersion }), MEMOS_MAX))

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
  #hasWarned = false
  #hasForgotten = false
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
      const message = `the file 'memos' in the data directory cannot be read (${reason}), so this peer has forgotten which ticks of schedules ran. Unless a majority of the peers knows them, a tick may run again. The next tick replaces the file`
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
      // Retry a failed write here, because no schedule may be left to trigger it.
      if (this.#problem !== undefined) this.#save().catch(() => undefined)
      const listed = name === null ? this.#withNames(status) : status
      return link.send({ type: 'status', id, status: withOwnProblem(listed, this.#problem) })
    }
    const known = this.#memos.get(name)
    const newest = newerOf(known, memo.newest)
    if (newest !== undefined && newest !== known) {
      this.#memos.delete(name)
      this.#memos.set(name, newest)
      if (known === undefined) this.#keepLimit()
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
    const names = [...this.#memos.keys()].filter((name) => name.endsWith('.jobs') || !name.includes('.job.'))
    return names.length === 0 ? status : { ...status, memos: names }
  }

  #keepLimit(): void {
    const { size } = this.#memos
    const report = (effect: string): void => {
      const message = `peers keep the records of ${MEMOS_MAX} jobs and schedules, and ${effect}: use a database for more`
      const error = new MandateError('LIMIT_EXCEEDED', message, {
        limit: 'schedules',
        value: size,
        max: MEMOS_MAX,
      })
      this.#host.report({ during: 'keeping the ticks of a schedule', error })
    }
    if (size < MEMOS_NEAR_MAX) return
    if (!this.#hasWarned) report(`${size} have run`)
    this.#hasWarned = true
    const [oldest] = this.#memos.keys()
    if (size <= MEMOS_MAX || oldest === undefined) return
    this.#memos.delete(oldest)
    if (!this.#hasForgotten)
      report(`forget the oldest, beginning with '${oldest}'. Their ticks may run again`)
    this.#hasForgotten = true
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
        const problem = `it cannot write the file 'memos', which schedules need: ${messageOf(error)}`
        if (problem !== this.#problem) this.#host.report({ during: 'writing the memos of elections', error })
        this.#problem = problem
        throw error
      }
    }
    return (this.#saving = this.#saving.then(write, write))
  }
}
