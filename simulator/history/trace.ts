/** A hash of all events in order. Two runs are equal exactly if their hashes are. */
import type { Watcher } from '../time/scheduler.ts'

const NUMBERS = 3 * 2048

/** SHA-256 of `node:crypto`, or `PlainHash` without Node. */
interface TraceHash {
  update(data: Uint8Array | string): unknown
  digest(encoding: 'hex'): string
}

export class Trace implements Watcher {
  readonly #hash: TraceHash
  readonly #numbers = new Float64Array(NUMBERS)
  readonly #lines: ((line: string) => void) | undefined
  #filled = 0

  /** `lines` gets every line as text, to find the first difference between two runs. */
  constructor(hash: TraceHash = new PlainHash(), lines?: (line: string) => void) {
    this.#hash = hash
    this.#lines = lines
  }

  began(at: number, mark: number, process: number): void {
    this.#lines?.(`${at} ${mark} ${process}`)
    if (this.#filled === NUMBERS) this.#flush()
    this.#numbers[this.#filled++] = at
    this.#numbers[this.#filled++] = mark
    this.#numbers[this.#filled++] = process
  }

  /** Adds a text. */
  said(text: string): void {
    this.#lines?.(text)
    this.#flush()
    this.#hash.update(text)
  }

  /** Called once, at the end. */
  digest(): string {
    this.#flush()
    return this.#hash.digest('hex')
  }

  #flush(): void {
    this.#hash.update(new Uint8Array(this.#numbers.buffer, 0, this.#filled * 8))
    this.#filled = 0
  }
}

/** 128 bits that depend on every word. They are good enough for traces, but not for cryptography. */
class PlainHash implements TraceHash {
  readonly #lanes = new Uint32Array([0x811c9dc5, 0x1b873593, 0xe6546b64, 0x9e3779b9])

  update(data: Uint8Array | string): void {
    const words =
      typeof data === 'string'
        ? Array.from(data, (char) => char.codePointAt(0) ?? 0)
        : new Uint32Array(data.buffer, data.byteOffset, data.byteLength / 4)
    for (const word of words) this.#add(word)
  }

  #add(word: number): void {
    const lanes = this.#lanes
    for (let lane = 0; lane < 4; lane += 1) {
      const mixed = Math.imul((lanes[lane] as number) ^ (word + lane), 0x01000193 + 2 * lane)
      lanes[lane] = (mixed << 13) | (mixed >>> 19)
    }
  }

  digest(): string {
    return Array.from(this.#lanes, (lane) => lane.toString(16).padStart(8, '0')).join('')
  }
}
