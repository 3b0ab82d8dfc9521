/**
 * A peer's `Storage`, which is one append-only file in its own directory. The first record names its owner, and every
 * open appends a record with the number of that start and a random run id.
 */
import {
  closeSync,
  fdatasyncSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join, resolve as absolute } from 'node:path'
import { MandateError } from '../../../errors.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Random } from '../../../seams/random.ts'
import type { Recovered, Start, Storage, StoredFile } from '../../../seams/storage.ts'
import { syncFolder } from '../../../system/files/make-folders.ts'
import { watchForDeletion } from './deletion-check.ts'
import { durableFile } from './durable-file.ts'
import { markPath, missingBytes, readMark } from './durable-mark.ts'
import { foreignFolder } from './foreign-folder.ts'
import { checkNoReplicaIn } from './replica-folder.ts'
import { lockFolder, type FolderLock } from './lock-folder.ts'
import { makeFolder, openLog, rewriteLastGroup } from './log-files.ts'
import { encodeGroup, encodeHeader, encodeRecords } from './log-format.ts'
import { corrupt, readLog, type LogContents } from './log-recovery.ts'
import { diskError, LogWriter } from './log-writer.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import { isBlank, startsOf } from '../wire/folder-records.ts'

const FILE_NAME = 'log'

export interface LogStorageOptions {
  /** Created if it does not exist. Each peer needs its own directory. Never copy it. */
  readonly dataDir: string
  readonly cluster: string
  /** Called with the id of another cluster if the directory belongs to one. Returning true adopts that id. */
  readonly adopt?: (cluster: string) => boolean
  readonly peer: string
  /** The open log does not keep the process alive. @default false */
  readonly isUnreferenced?: boolean | undefined
  readonly random: Random
  readonly clock: Pick<Clock, 'wallMs'>
  /** Reports a discarded incomplete write, or a log that was truncated or deleted. */
  report(failure: { readonly during: string; readonly error: unknown }): void
}

export function logStorage(options: LogStorageOptions): Storage<LogRecord> {
  return new LogStorage(options)
}

class LogStorage implements Storage<LogRecord> {
  readonly memos: StoredFile
  readonly #options: LogStorageOptions
  readonly #dataDir: string
  #unwatch: (() => void) | undefined
  #opening: Promise<Recovered<LogRecord>> | undefined
  #lock: FolderLock | undefined
  #fd: number | undefined
  #writer: LogWriter | undefined
  /** The identity and the starts of the directory. Every log begins with them. */
  #own: readonly LogRecord[] = []
  #closing: Promise<void> | undefined

  constructor(options: LogStorageOptions) {
    this.#options = options
    this.#dataDir = absolute(options.dataDir)
    this.memos = durableFile(join(this.#dataDir, 'memos'))
  }

  async open(): Promise<Recovered<LogRecord>> {
    if (this.#opening !== undefined || this.#closing !== undefined) throw closedError('opened once already')
    this.#opening = this.#open()
    try {
      return await this.#opening
    } catch (error) {
      await this.#release()
      throw error
    }
  }

  async renew(): Promise<Recovered<LogRecord>> {
    if (this.#closing !== undefined) throw closedError('closed')
    this.#opening = this.#renew()
    return this.#opening
  }

  append(batch: readonly LogRecord[], done: (error?: unknown) => void): void {
    if (this.#writer !== undefined && this.#closing === undefined) return this.#writer.append(batch, done)
    queueMicrotask(() => done(closedError(this.#closing === undefined ? 'not open yet' : 'closed')))
  }

  compact(records: readonly LogRecord[], done: (error?: unknown) => void): void {
    if (this.#writer === undefined || this.#closing !== undefined) return this.append(records, done)
    const path = join(this.#dataDir, FILE_NAME)
    const draft = `${path}.new`
    let next: number
    try {
      next = openSync(draft, 'w+', 0o600)
    } catch (error) {
      return queueMicrotask(() => done(diskError(this.#dataDir, error)))
    }
    this.#writer.replace({ next, draft, path }, [...this.#own, ...records], (error) => {
      const old = error === undefined ? this.#fd : next
      if (error === undefined) this.#fd = next
      if (old !== undefined) closeSync(old)
      done(error)
    })
  }

  bytes(): number {
    return this.#writer?.bytes ?? 0
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    await this.#opening?.catch(() => undefined)
    await this.#release()
  }

  async #release(): Promise<void> {
    await this.#closeLog()
    await this.#lock?.release()
  }

  async #closeLog(): Promise<void> {
    this.#unwatch?.()
    await this.#writer?.close()
    if (this.#fd !== undefined) closeSync(this.#fd)
    this.#fd = undefined
  }

  async #renew(): Promise<Recovered<LogRecord>> {
    await this.#closeLog()
    const path = join(this.#dataDir, FILE_NAME)
    if (!existsSync(path)) {
      // The directory may have been removed under the running peer, together with its lock.
      await this.#lock?.release()
      return this.#open()
    }
    try {
      renameSync(path, `${path}.old`)
    } catch (error) {
      throw diskError(this.#dataDir, error)
    }
    return this.#read()
  }

  async #open(): Promise<Recovered<LogRecord>> {
    checkNoReplicaIn(this.#dataDir)
    try {
      makeFolder(this.#dataDir)
      this.#lock = await lockFolder(this.#dataDir)
    } catch (error) {
      throw diskError(this.#dataDir, error)
    }
    const { weakness } = this.#lock
    if (weakness !== undefined) this.#options.report({ during: 'locking the data folder', error: weakness })
    const path = join(this.#dataDir, FILE_NAME)
    if (!existsSync(path) && readMark(path) !== undefined) {
      const otherCause = existsSync(`${path}.old`)
        ? ', or a start was interrupted after it set the log aside'
        : ''
      const error = new Error(
        `${path} was deleted${otherCause}, so this peer starts without data. Never delete that file: it holds the peer's votes`,
      )
      this.#options.report({ during: 'recovery of the log', error })
    }
    return this.#read()
  }

  async #read(): Promise<Recovered<LogRecord>> {
    try {
      const path = join(this.#dataDir, FILE_NAME)
      // Remove the draft of a compaction that a crash interrupted.
      rmSync(`${path}.new`, { force: true })
      this.#fd = openLog(path) ?? this.#create(path)
      const contents = await readLog(this.#fd, path)
      const missing = missingBytes(readMark(path), contents)
      // A completely truncated log no longer names its owner.
      const isNameless = missing > 0 && contents.records.length === 0
      const storageId = isNameless ? '' : this.#checkIdentity(path, contents)
      if (missing > 0) return await this.#reinitialize(path, contents.end, missing)
      if (contents.tornBytes > 0) this.#cutOff(this.#fd, path, contents)
      rewriteLastGroup(this.#fd, contents)
      const earlier = startsOf(contents.records)
      const start: Start = {
        // A new log counts from the clock, to stay above the starts of a lost one, which other peers remember.
        incarnation: 1 + (earlier.at(-1)?.incarnation ?? Math.floor(this.#options.clock.wallMs())),
        run: this.#options.random.id(),
      }
      const { end: position, sequence, records } = contents
      this.#writer = new LogWriter({
        fd: this.#fd,
        path,
        dataDir: this.#dataDir,
        position,
        sequence,
        isUnreferenced: this.#options.isUnreferenced,
        mark: { path: markPath(path), storageId },
      })
      await this.#appendNow({ type: 'incarnation', ...start })
      this.#unwatch = watchForDeletion(path, (error) =>
        this.#options.report({ during: 'keeping the log', error }),
      )
      this.#own = [...records.filter((record) => !isCallers(record)), { type: 'incarnation', ...start }]
      return { ...start, storageId, earlier, records: records.filter(isCallers), blank: isBlank(records) }
    } catch (error) {
      throw diskError(this.#dataDir, error)
    }
  }

  /** Sets a truncated log aside and starts an empty one. To the other peers this looks like a lost disk. */
  #reinitialize(file: string, offset: number, missing: number): Promise<Recovered<LogRecord>> {
    const reason = `it was truncated, its last ${missing} bytes are lost, and votes may be forgotten with them`
    const message =
      `${file} is incomplete: ${reason}. This peer renames it to ${file}.old, reinitializes without data, and takes ` +
      'part again when that is safe. Check the disk; see "A lost disk" in docs/backends/raft.md'
    const error = new MandateError('DATA_CORRUPT', message, { file, offset, reason })
    this.#options.report({ during: 'recovery of the log', error })
    return this.#renew()
  }

  #appendNow(record: LogRecord): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#writer?.append([record], (error) => (error === undefined ? resolve() : reject(error)))
    })
  }

  /** Creates the log atomically, because an empty file would look like a peer that never voted. */
  #create(path: string): number {
    const { cluster, peer, random } = this.#options
    const identity: LogRecord = { type: 'identity', cluster, peer, storageId: random.id(), blank: true }
    const draft = `${path}.new`
    const fd = openSync(draft, 'w+', 0o600)
    try {
      // `writeFileSync` continues until everything is written, or throws. `writeSync` may write only a part to a nearly
      // full disk.
      writeFileSync(fd, Buffer.concat([encodeHeader(), encodeGroup(0, encodeRecords([identity]))]))
      fsyncSync(fd)
      renameSync(draft, path)
      syncFolder(this.#dataDir)
      return fd
    } catch (error) {
      closeSync(fd)
      throw error
    }
  }

  #checkIdentity(path: string, { records, end }: LogContents): string {
    const [first] = records
    if (first?.type !== 'identity')
      throw corrupt(path, end, 'it does not begin with the identity of its peer')
    const { cluster, peer, adopt } = this.#options
    if (first.peer === peer && (first.cluster === cluster || adopt?.(first.cluster) === true))
      return first.storageId
    throw foreignFolder(this.#dataDir, first, { cluster, peer }, isBlank(records))
  }

  #cutOff(fd: number, path: string, { end, tornBytes }: LogContents): void {
    ftruncateSync(fd, end)
    fdatasyncSync(fd)
    const reason = `the last write was interrupted and never acknowledged; ${tornBytes} bytes were discarded`
    const error = new MandateError('DATA_CORRUPT', `${path}: ${reason}`, { file: path, offset: end, reason })
    this.#options.report({ during: 'recovery of the log (repaired)', error })
  }
}

/** True for records that were appended by the caller, and not by the storage itself. */
function isCallers(record: LogRecord): boolean {
  return record.type !== 'identity' && record.type !== 'incarnation'
}

function closedError(what: string): MandateError<'CLOSED'> {
  return new MandateError('CLOSED', `the log is ${what}`, { what: 'log' })
}
