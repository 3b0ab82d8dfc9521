/** Sends batches to the thread that writes the log, and calls back in order. */
import { Worker } from 'node:worker_threads'
import { isMandateError, MandateError, messageOf } from '../../../errors.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import { codeOf } from './error-code.ts'
import { encodeGroup, encodeHeader, encodeRecords } from './log-format.ts'
import { logWorkerSource } from './log-worker.generated.ts'
import { isProcessLimit } from '../../../errors/system-errors.ts'

export interface LogWriterOptions {
  /** Open for writing. The caller closes it. */
  readonly fd: number
  /** The path of that file, for runtimes whose threads share no descriptors. */
  readonly path: string
  /** Used only in messages. */
  readonly dataDir: string
  /** The thread does not keep the process alive. @default false */
  readonly isUnreferenced?: boolean | undefined
  /** The position of the next group. */
  readonly position: number
  /** The number of the next group. */
  readonly sequence: number
  /** The file that records how much of which log is durable. */
  readonly mark: { readonly path: string; readonly storageId: string }
}

/** The messages of `log-worker.js`. */
interface Written {
  readonly batches: number
  readonly bytes: number
  readonly error?: { readonly code: string; readonly message: string }
  readonly notReplaced?: { readonly code: string; readonly message: string }
}

type Done = (error?: unknown) => void

/** The thread's source as a data URL, because bundlers would not include a separate file. */
const LOG_WORKER = new URL(`data:text/javascript,${encodeURIComponent(logWorkerSource)}`)

export class LogWriter {
  readonly #dataDir: string
  readonly #worker: Worker
  readonly #waiting: Done[] = []
  readonly #exited: Promise<void>
  #bytes: number
  /** The error that stopped the log for good. */
  #stopped: unknown

  constructor({ dataDir, isUnreferenced = false, ...thread }: LogWriterOptions) {
    this.#dataDir = dataDir
    this.#bytes = thread.position
    this.#worker = startThread(dataDir, thread)
    this.#worker.on('message', (written: Written) => this.#written(written))
    this.#worker.on('error', (error: Error) => this.#died(error))
    if (isUnreferenced) this.#worker.unref()
    this.#exited = new Promise((resolve) => {
      this.#worker.once('exit', () => {
        this.#died(new Error('the thread ended'))
        resolve()
      })
    })
  }

  get bytes(): number {
    return this.#bytes
  }

  append(records: readonly LogRecord[], done: Done): void {
    if (this.#stopped !== undefined) {
      const error = this.#stopped
      queueMicrotask(() => done(error))
      return
    }
    const batch = encodeRecords(records)
    this.#waiting.push(done)
    this.#worker.postMessage(batch, [batch.buffer])
  }

  /**
   * `records` are the whole content of the new log. `next` is the open file at `draft`, which then replaces the file at
   * `path`. After an error, the old file stays in use.
   */
  replace(
    to: { readonly next: number; readonly draft: string; readonly path: string },
    records: readonly LogRecord[],
    done: Done,
  ): void {
    if (this.#stopped !== undefined) return this.append(records, done)
    const file = Buffer.concat([encodeHeader(), encodeGroup(0, encodeRecords(records))])
    this.#waiting.push(done)
    this.#worker.postMessage({ ...to, file, folder: this.#dataDir })
  }

  /** Resolves when everything that was appended is durable or has failed. */
  async close(): Promise<void> {
    if (this.#stopped === undefined || this.#waiting.length > 0) this.#worker.postMessage(null)
    else await this.#worker.terminate()
    await this.#exited
  }

  #written({ batches, bytes, error, notReplaced }: Written): void {
    this.#bytes = bytes
    if (error !== undefined) this.#stopped ??= diskError(this.#dataDir, error)
    const problem = notReplaced && diskError(this.#dataDir, notReplaced)
    for (const done of this.#waiting.splice(0, batches)) done(this.#stopped ?? problem)
  }

  #died(error: Error): void {
    this.#stopped ??= threadError(this.#dataDir, error)
    for (const done of this.#waiting.splice(0)) done(this.#stopped)
  }
}

function startThread(dataDir: string, workerData: object): Worker {
  try {
    // Start without the application's loaders and hooks, which this thread does not need.
    return new Worker(LOG_WORKER, { name: 'mandate-log', workerData, execArgv: [], env: {} })
  } catch (error) {
    throw threadError(dataDir, error)
  }
}

/** The thread reports errors of the disk in its answers. If the thread itself fails, the disk is not the cause. */
function threadError(dataDir: string, cause: unknown): MandateError<'INTERNAL'> {
  const message = messageOf(cause)
  const fix =
    (cause as NodeJS.ErrnoException).code === 'ERR_ACCESS_DENIED'
      ? 'Start Node.js with --allow-worker'
      : isProcessLimit(message)
        ? 'Raise the limit on processes, which counts threads, too'
        : 'If this program is a bundle, leave mandate out of it: mark it as external'
  const reason = `the worker thread that writes the log in ${dataDir} failed (${message}); the disk is not the cause. ${fix}`
  return new MandateError('INTERNAL', reason, { reason }, { cause })
}

/** The error codes which mean that the user chose an unsuitable directory. */
const wrongFolder = [
  'EACCES',
  'EEXIST',
  'EISDIR',
  'ELOOP',
  'ENAMETOOLONG',
  'ENOENT',
  'ENOTDIR',
  'EPERM',
  'EROFS',
]

/** Explains errors of the file system to the user. Our own errors stay as they are. */
export function diskError(dataDir: string, error: unknown): unknown {
  if (isMandateError(error)) return error
  const code = codeOf(error)
  const { message } = error as Error
  if (code === 'ENOSPC' || code === 'EDQUOT' || code === 'EFBIG') {
    return new MandateError(
      'DISK_FULL',
      `no room for the log in ${dataDir} (${code}); free some space and start this peer again`,
      { dataDir },
      { cause: error },
    )
  }
  if (wrongFolder.includes(code)) {
    const expected =
      code === 'EISDIR'
        ? 'a directory that only this peer uses'
        : 'a directory that this user may create and write to'
    return new MandateError(
      'INVALID_OPTIONS',
      `the data directory ${dataDir} cannot be used (${message}); use ${expected}`,
      { option: 'dataDir', value: dataDir, expected },
      { cause: error },
    )
  }
  const fix =
    code === 'ERR_ACCESS_DENIED'
      ? 'start Node.js without its permission model'
      : 'check the disk and the permissions of the directory'
  const reason = `the log in ${dataDir} cannot be used (${message}); ${fix}`
  return new MandateError('INTERNAL', reason, { reason }, { cause: error })
}
