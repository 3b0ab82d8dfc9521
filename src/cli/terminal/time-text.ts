/** A time in UTC, to the second. Empty for null. */
export function timeText(ms: number | null): string {
  return ms === null ? '' : new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z')
}
