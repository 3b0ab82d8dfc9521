/** Remembers up to `max` results, and starts afresh when it is full. What `make` throws is not remembered. */
export function recent<Key, Value>(max: number): (key: Key, make: () => Value) => Value {
  const values = new Map<Key, Value>()
  return (key, make) => {
    let value = values.get(key)
    if (value === undefined) {
      value = make()
      if (values.size >= max) values.clear()
      values.set(key, value)
    }
    return value
  }
}
