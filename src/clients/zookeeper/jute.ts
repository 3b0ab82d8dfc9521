/**
 * Jute, ZooKeeper's serialisation: big-endian numbers, and a length before every buffer, string and list. Longs are
 * bigint, because session ids and zxids exceed 2^53.
 */
import { MandateError } from '../../errors.ts'

export class JuteWriter {
  readonly #pieces: Uint8Array[] = []

  int(value: number): this {
    return this.#add(intBytes(value))
  }

  long(value: bigint): this {
    const bytes = Buffer.allocUnsafe(8)
    bytes.writeBigInt64BE(value)
    return this.#add(bytes)
  }

  bool(value: boolean): this {
    return this.#add(Buffer.of(value ? 1 : 0))
  }

  buffer(value: Uint8Array): this {
    return this.int(value.length).#add(value)
  }

  text(value: string): this {
    return this.buffer(Buffer.from(value, 'utf8'))
  }

  list<T>(values: readonly T[], write: (writer: JuteWriter, value: T) => void): this {
    this.int(values.length)
    for (const value of values) write(this, value)
    return this
  }

  /** Returns everything written so far as one length-prefixed frame. */
  frame(): Buffer {
    const length = this.#pieces.reduce((sum, piece) => sum + piece.length, 0)
    return Buffer.concat([intBytes(length), ...this.#pieces])
  }

  #add(piece: Uint8Array): this {
    this.#pieces.push(piece)
    return this
  }
}

function intBytes(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4)
  bytes.writeInt32BE(value)
  return bytes
}

/** Reads the bytes of a server. If they do not match their declared length, it throws a PROTOCOL_ERROR. */
export class JuteReader {
  readonly #bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get left(): number {
    return this.#bytes.length - this.#at
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#take(4, 'a number'))
  }

  long(): bigint {
    return this.#bytes.readBigInt64BE(this.#take(8, 'a long'))
  }

  /** The server writes null as length -1. It is read as empty. */
  buffer(): Buffer {
    const length = this.int()
    if (length === -1) return Buffer.alloc(0)
    if (length < 0) throw protocolError(`a buffer has the length ${length}`)
    const from = this.#take(length, `a buffer of ${length} bytes`)
    // Copied, so that the result does not keep the whole frame in memory.
    return Buffer.from(this.#bytes.subarray(from, from + length))
  }

  text(): string {
    return this.buffer().toString('utf8')
  }

  list<T>(read: (reader: JuteReader) => T): T[] {
    const count = this.int()
    if (count === -1) return []
    // An entry has at least one byte, so an impossible count is refused before memory is allocated.
    if (count < 0 || count > this.left)
      throw protocolError(`a list of ${count} entries in ${this.left} bytes`)
    return Array.from({ length: count }, () => read(this))
  }

  /** Skips fields that are not needed. */
  skip(bytes: number): void {
    this.#take(bytes, 'a record')
  }

  #take(bytes: number, what: string): number {
    if (bytes > this.left) throw protocolError(`a message ends inside ${what}: ${this.left} bytes are left`)
    const at = this.#at
    this.#at += bytes
    return at
  }
}

export function protocolError(reason: string): MandateError<'PROTOCOL_ERROR'> {
  return new MandateError('PROTOCOL_ERROR', `the server does not speak ZooKeeper's protocol: ${reason}`, {
    reason,
  })
}
