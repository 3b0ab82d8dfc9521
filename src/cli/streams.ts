/**
 * Output of commands: answers on stdout, everything else on stderr.
 * `run` does not use `process.stdout` and `process.stderr`. They make a pipe non-blocking for all processes that share
 * it, such as the wrapped command.
 */
import { writeSync } from 'node:fs'
import { Readable, Writable } from 'node:stream'
import { MandateError } from '../errors.ts'
import { printable, printableJson } from '../system/control-characters.ts'
import { hideSecrets } from './secrets.ts'

/** A log that is not read must not stop a peer or a leader for good. */
export const LOG_PATIENCE_MS = 2000

/**
 * Writes the whole text, unless the reader has closed the pipe, or lets it wait for `patienceMs`.
 * @throws DISK_FULL if stdout is a file on a full disk, because the exit code must not be 0 then
 */
export function writeFully(descriptor: number, text: string, patienceMs = Infinity): 'written' | 'closed' {
  const bytes = Buffer.from(text)
  let offset = 0
  for (let stalls = 0; offset < bytes.length;) {
    try {
      offset += writeSync(descriptor, bytes, offset)
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? ''
      if (descriptor === 1 && ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(code)) throw noRoom(code, error)
      if (code !== 'EAGAIN') return 'closed'
      // The pipe is non-blocking and full.
      if (stalls++ > patienceMs) return 'closed'
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
    }
  }
  return 'written'
}

/** For processes that share their descriptors with a command. Even the import of `node:http2` opens `process.stderr`. */
export function replaceProcessStreams(): void {
  const writerTo = (descriptor: number): Writable =>
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        writeFully(descriptor, chunk.toString(), LOG_PATIENCE_MS)
        done()
      },
    })
  const streams = { stdin: Readable.from([]), stdout: writerTo(1), stderr: writerTo(2) }
  for (const [name, value] of Object.entries(streams)) Object.defineProperty(process, name, { value })
}

function noRoom(code: string, cause: unknown): MandateError<'DISK_FULL'> {
  const message = `the answer could not be written to stdout (${code})`
  return new MandateError('DISK_FULL', message, { dataDir: 'stdout' }, { cause })
}

export const printError = (text: string): void => void writeFully(2, `${text}\n`, LOG_PATIENCE_MS)

/** One line, which may quote other programs. */
export const tell = (text: string): void => printError(`mandate: ${printable(hideSecrets(text))}`)

export const print = (text: string, patienceMs?: number): 'written' | 'closed' =>
  writeFully(1, `${text}\n`, patienceMs)

export function printJson(
  command: string,
  version: string,
  fields: object,
  patienceMs?: number,
): 'written' | 'closed' {
  return print(printableJson({ schemaVersion: 1, command, version, ...fields }), patienceMs)
}
