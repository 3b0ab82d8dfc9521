import { MandateError } from '../errors.ts'
import { invalidOption, REDACTED } from '../input/invalid-option.ts'
import { shownName } from '../redaction/shown-name.ts'
import { SLOT_COUNT, slotOf } from './slots.ts'

export const KEYS_MAX = 100_000
const KEY_LENGTH_MAX = 1024

/** A validated copy of a spread's keys, grouped by slot. */
export class KeySet {
  /** In the order in which the keys were given. */
  readonly #slots = new Map<string, number>()
  readonly #bySlot = Array.from({ length: SLOT_COUNT }, (): string[] => [])

  /** The keys that `known` has need no check and no hash. @throws INVALID_OPTIONS, LIMIT_EXCEEDED */
  constructor(keys: Iterable<string>, known?: KeySet) {
    // A string is iterable too, but its characters are surely not meant as keys.
    if (typeof keys !== 'object' || keys === null || !(Symbol.iterator in keys))
      throw invalidOption('keys', REDACTED, 'an array or a Set of strings')
    let index = 0
    for (const key of keys) {
      let slot = known && known.#slots.get(key)
      if (slot === undefined) {
        checkKey(key, `keys[${index}]`)
        slot = slotOf(key)
      }
      index++
      const { size } = this.#slots
      if (this.#slots.set(key, slot).size > size) this.#bySlot[slot]!.push(key)
      if (this.#slots.size > KEYS_MAX) throw tooMany(this.#slots.size)
    }
  }

  get size(): number {
    return this.#slots.size
  }

  /**
   * Returns this very set if `keys` are the same. A loader repeats its keys every few seconds, usually in one order,
   * and comparing them costs far less than building a set. @throws INVALID_OPTIONS, LIMIT_EXCEEDED
   */
  replacedBy(keys: Iterable<string>): KeySet {
    if (this.#isListedBy(keys)) return this
    const next = new KeySet(keys, this)
    return next.size === this.size && next.#slots.keys().every((key) => this.has(key)) ? this : next
  }

  /** The number of keys in each slot. */
  get weights(): readonly number[] {
    return this.#bySlot.map((keys) => keys.length)
  }

  has(key: string): boolean {
    return this.#slots.has(key)
  }

  inSlot(slot: number): readonly string[] {
    return this.#bySlot[slot] ?? []
  }

  /** Other iterables are left alone, because they may yield their keys only once. */
  #isListedBy(keys: Iterable<string>): boolean {
    const count = Array.isArray(keys) ? keys.length : keys instanceof Set ? keys.size : undefined
    if (count !== this.size) return false
    const own = this.#slots.keys()
    for (const key of keys) if (key !== own.next().value) return false
    return true
  }
}

/** @throws INVALID_OPTIONS */
export function checkKey(key: unknown, option: string): void {
  if (typeof key !== 'string') throw invalidOption(option, key, 'a string, such as String(id)')
  if (key === '' || key.length > KEY_LENGTH_MAX)
    throw invalidOption(option, shownName(key).slice(0, 80), `1 to ${KEY_LENGTH_MAX} characters`)
}

function tooMany(value: number): MandateError<'LIMIT_EXCEEDED'> {
  const message = `a spread takes at most ${KEYS_MAX} keys: group them into shards, and make each shard a key`
  return new MandateError('LIMIT_EXCEEDED', message, { limit: 'keys', value, max: KEYS_MAX })
}
