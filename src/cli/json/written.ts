/** Writes public JSON from a list of its fields, so that a field which is added to an internal object stays internal. */

/** `true` copies a value as it is. Nested fields apply to an object, or to each object of a list. */
export interface Fields {
  readonly [name: string]: true | Fields
}

/** The fields that may be chosen from `T`. An object is never copied whole, unless it is a map with arbitrary keys. */
export type FieldsOf<T> = { readonly [Name in KeyOf<T>]?: Choice<NonNullable<ValueAt<T, Name>>> }

type KeyOf<T> = T extends unknown ? keyof T : never
type ValueAt<T, Name> = T extends unknown ? (Name extends keyof T ? T[Name] : never) : never
type Choice<Value> = [Value] extends [readonly (infer Item)[]]
  ? Choice<Item>
  : [Value] extends [object]
    ? string extends keyof Value
      ? true
      : FieldsOf<Value>
    : true

/** The result has its fields in the order of `fields`, and lacks those that are undefined. */
export function written(fields: Fields, source: object): object {
  const entries = Object.entries(fields).flatMap(([name, inner]) => {
    const value: unknown = Reflect.get(source, name)
    return value === undefined ? [] : [[name, inner === true ? value : nested(inner, value)] as const]
  })
  return Object.fromEntries(entries)
}

function nested(fields: Fields, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => nested(fields, item))
  return typeof value === 'object' && value !== null ? written(fields, value) : value
}
