/**
 * Shapes validate the JSON that other processes send. One table of shapes describes a message: the compiler derives the
 * type from the table, or compares the table with an existing type. Fields that are not in the table are removed.
 */
import { isRecord } from '../../../input/values.ts'

/** Checks `value` and may change it in place. The caller must not use `value` any more. @throws Refusal */
export type Shape<T> = (value: unknown) => T

/** A field that may be missing. */
export interface OptionalShape<T> {
  readonly optional: Shape<T>
}

type AnyFields = Readonly<Record<string, Shape<unknown> | OptionalShape<unknown>>>

/** The type that a shape reads. */
export type Read<S> = S extends Shape<infer T> ? T : never

/** The type that a table of fields describes. */
type Fielded<F> = Flat<
  { readonly [Key in keyof F as F[Key] extends Shape<unknown> ? Key : never]: Read<F[Key]> } & {
    readonly [Key in keyof F as F[Key] extends Shape<unknown> ? never : Key]?: F[Key] extends OptionalShape<
      infer T
    >
      ? T
      : never
  }
>

/** The union that a table of variants describes. */
export type Tagged<Tag extends string, V> = {
  readonly [Name in keyof V & string]: Flat<{ readonly [_ in Tag]: Name } & Fielded<V[Name]>>
}[keyof V & string]

type Flat<T> = { [Key in keyof T]: T[Key] }

/** The table for a type. The compiler requires each property, and `optional` exactly where the type has `?`. */
export type Fields<T> = {
  readonly [Key in keyof T]-?: object extends Pick<T, Key> ? OptionalShape<Required<T>[Key]> : Shape<T[Key]>
}

type Variants<Union, Tag extends keyof Union> = {
  readonly [Name in Union[Tag] & string]: Fields<Omit<Extract<Union, { readonly [K in Tag]: Name }>, Tag>>
}

/** Says why a value was refused. Its path is collected from the inside out as the error propagates. */
export class Refusal extends Error {
  readonly #path: string[] = []

  at(key: string): this {
    this.#path.unshift(key)
    return this
  }

  /** Returns `message.entries[3].term: expected …`, with `root` in front. */
  describe(root: string): string {
    return `${root}${this.#path.join('')}: ${this.message}`
  }
}

function refuse(expected: string, value: unknown): never {
  throw new Refusal(`expected ${expected}, got ${formatValue(value)}`)
}

function formatValue(value: unknown): string {
  if (value === undefined) return 'nothing'
  if (Array.isArray(value)) return `a list of ${value.length}`
  if (typeof value === 'object' && value !== null) return 'an object'
  const json = JSON.stringify(value)
  return json.length > 48 ? `${json.slice(0, 48)}…` : json
}

function within(key: string, error: unknown): unknown {
  return error instanceof Refusal ? error.at(key) : error
}

// ---- single values ----------------------------------------------------------------------------------------------------

function matching<T>(expected: string, isRight: (value: unknown) => boolean): Shape<T> {
  return (value) => (isRight(value) ? (value as T) : refuse(expected, value))
}

/** A safe integer that is not negative. */
export const count = matching<number>('a safe integer of at least 0', isCount)
export const countTo = (max: number): Shape<number> =>
  matching(`a number of at most ${max}`, (value) => isCount(value) && (value as number) <= max)
/** Any finite number: priorities may be negative, and durations have fractions. */
export const finite = matching<number>('a finite number', Number.isFinite)
/** A duration in ms. */
export const duration = matching<number>(
  'a time of at least 0 ms',
  (value) => Number.isFinite(value) && (value as number) >= 0,
)
export const flag = matching<boolean>('true or false', (value) => typeof value === 'boolean')

export function text(maxBytes: number, minBytes = 0): Shape<string> {
  return matching(`text of ${minBytes} to ${maxBytes} bytes`, (value) => {
    if (typeof value !== 'string' || value.length < minBytes || value.length > maxBytes) return false
    return value.length * 3 <= maxBytes || utf8Bytes(value) <= maxBytes
  })
}

export function oneOf<const T extends string>(...allowed: readonly T[]): Shape<T> {
  const known: ReadonlySet<unknown> = new Set(allowed)
  return matching(`one of ${allowed.join(', ')}`, (value) => known.has(value))
}

/** A bigint that is not negative, as decimal digits: JSON numbers would lose everything above 2^53. */
export const decimal: Shape<bigint> = (value) =>
  typeof value === 'string' && /^(?:0|[1-9][0-9]{0,38})$/.test(value)
    ? BigInt(value)
    : refuse('up to 39 decimal digits', value)

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

/** Length in UTF-8, without allocating: a lone surrogate counts as its replacement. */
export function utf8Bytes(characters: string): number {
  let bytes = characters.length
  for (let i = 0; i < characters.length; i += 1) {
    const unit = characters.charCodeAt(i)
    if (unit >= 0x80) bytes += 1
    if (unit >= 0x800) bytes += 1
    // A surrogate pair has two units and four bytes: three for its first half, one for the second.
    if (unit >= 0xd800 && unit < 0xdc00 && (characters.charCodeAt(i + 1) & 0xfc00) === 0xdc00) i += 1
  }
  return bytes
}

// ---- lists and objects ------------------------------------------------------------------------------------------------

export function nullable<T>(shape: Shape<T>): Shape<T | null> {
  return (value) => (value === null ? null : shape(value))
}

export function optional<T>(shape: Shape<T>): OptionalShape<T> {
  return { optional: shape }
}

export function list<T>(item: Shape<T>, max: number): Shape<readonly T[]> {
  return (value) => {
    if (!Array.isArray(value) || value.length > max) refuse(`a list of at most ${max}`, value)
    const items: T[] = []
    try {
      for (const element of value) items.push(item(element))
    } catch (error) {
      throw within(`[${items.length}]`, error)
    }
    return items
  }
}

/** User data, with a limit on the total size of its keys and values. `__proto__` is an ordinary key. */
export function textRecord(maxBytes: number): Shape<Readonly<Record<string, string>>> {
  return (value) => {
    if (!isRecord(value)) refuse('an object', value)
    let bytes = 0
    for (const [key, entry] of Object.entries(value)) {
      if (typeof entry !== 'string')
        throw new Refusal(`expected text, got ${formatValue(entry)}`).at(`[${formatValue(key)}]`)
      bytes += utf8Bytes(key) + utf8Bytes(entry)
      if (bytes > maxBytes) throw new Refusal(`expected at most ${maxBytes} bytes of keys and values`)
    }
    return Object.fromEntries(Object.entries(value)) as Record<string, string>
  }
}

/** Arbitrary JSON, with limits for its depth and its number of values. */
export function jsonRecord(maxDepth: number, maxValues: number): Shape<Readonly<Record<string, unknown>>> {
  return (value) => {
    if (!isRecord(value)) refuse('an object', value)
    let values = 0
    const copy = (json: unknown, depth: number): unknown => {
      values += 1
      if (depth > maxDepth) throw new Refusal(`expected at most ${maxDepth} levels`)
      if (values > maxValues) throw new Refusal(`expected at most ${maxValues} values`)
      if (Array.isArray(json)) return json.map((item) => copy(item, depth + 1))
      if (!isRecord(json)) return json
      return Object.fromEntries(Object.entries(json).map(([key, item]) => [key, copy(item, depth + 1)]))
    }
    return copy(value, 0) as Record<string, unknown>
  }
}

export function object<F extends AnyFields>(fields: F): Shape<Fielded<F>>
export function object<T extends object>(fields: Fields<T>): Shape<T>
export function object(fields: AnyFields): Shape<object> {
  return fielded(fields, {})
}

/** A discriminated union, in which the field `tag` names the variant. Unknown variants are refused. */
export function union<Tag extends string, V extends Readonly<Record<string, AnyFields>>>(
  tag: Tag,
  variants: V,
): Shape<Tagged<Tag, V>>
export function union<Union extends object, Tag extends keyof Union & string>(
  tag: Tag,
  variants: Variants<Union, Tag>,
): Shape<Union>
export function union(tag: string, variants: Readonly<Record<string, AnyFields>>): Shape<object> {
  const names = Object.keys(variants)
  const shapes = new Map<unknown, Shape<object>>()
  for (const [name, fields] of Object.entries(variants)) shapes.set(name, fielded(fields, { [tag]: name }))
  return (value) => {
    if (!isRecord(value)) refuse('an object', value)
    const shape = shapes.get(value[tag])
    if (shape !== undefined) return shape(value)
    throw new Refusal(`expected one of ${names.join(', ')}, got ${formatValue(value[tag])}`).at(`.${tag}`)
  }
}

function fielded(table: AnyFields, constants: Readonly<Record<string, string>>): Shape<object> {
  const fields = Object.entries(table)
  const tags = Object.keys(constants).length
  return (value) => {
    if (!isRecord(value)) refuse('an object', value)
    let known = tags
    for (const [key, field] of fields) {
      // Reads only own properties, because `constructor` and `toString` exist on every prototype.
      const given = Object.hasOwn(value, key) ? value[key] : undefined
      if (given === undefined && typeof field !== 'function') continue
      try {
        const read = typeof field === 'function' ? field(given) : field.optional(given)
        if (read !== given) value[key] = read
      } catch (error) {
        throw within(`.${key}`, error)
      }
      known++
    }
    // Heartbeats and keepalives arrive all the time, so a message without unknown fields is not copied.
    if (Object.keys(value).length === known) return value
    const own = fields.flatMap(([key]) => (Object.hasOwn(value, key) ? [[key, value[key]] as const] : []))
    return { ...constants, ...Object.fromEntries(own) }
  }
}
