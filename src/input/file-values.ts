/** Values of a configuration file whose type is not known yet. */

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** A short form for messages, with quotes around a text only. */
export function describe(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'object' && value !== null) return 'a map'
  return String(value)
}

/** For a value that should be a text. `007` and `1e5` without quotes are numbers in YAML, and would change. */
export function notText(value: unknown): string {
  const fix = typeof value === 'number' || typeof value === 'boolean' ? ': put it in quotes' : ''
  return `${describe(value)} where a text is expected${fix}`
}
