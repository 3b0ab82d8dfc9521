/** What goes into the cells of a table. */
import { printable } from '../../input/control-characters.ts'
import { roughDuration } from '../../input/duration.ts'
import { recent } from '../../jobs/cron/recent.ts'
import { markup } from './markup.ts'
import type { Markup } from './markup.ts'

const IDS_MAX = 10

/** What a badge says. */
export interface State {
  readonly tone: 'good' | 'bad' | 'busy' | 'quiet'
  readonly text: string
}

/** Text of users. It cannot change the direction of the text around it. */
export function user(text: string): Markup {
  return text === '' ? markup`` : markup`<bdi>${printable(text)}</bdi>`
}

/** Text of users that may have several lines, such as an error. */
export function lines(text: string): Markup {
  return markup`${text.split(/\r?\n/).map((line, at) => markup`${at > 0 ? markup`<br>` : ''}${user(line)}`)}`
}

/** A name. A long one wraps and is never cut, because the names of pods differ only at their ends. */
export function label(text: string): Markup {
  return text === '' ? markup`` : markup`<span class="label">${user(text)}</span>`
}

/** The first few of these replicas, and the number of the others. */
export function someOf(ids: readonly string[]): Markup {
  const more = ids.length - IDS_MAX
  return user(ids.slice(0, IDS_MAX).join(', ') + (more > 0 ? ` and ${more} more` : ''))
}

export function badge({ tone, text }: State): Markup {
  return markup`<span class="badge ${tone}">${text}</span>`
}

/** `5 h ago` or `in 3 min`, with the exact time as its tooltip. */
export function relative(ms: number | null, nowMs: number, timezone?: string): Markup {
  if (ms === null) return markup``
  const distance = wholeDuration(Math.abs(ms - nowMs))
  const text = distance === '0 s' ? 'now' : ms < nowMs ? `${distance} ago` : `in ${distance}`
  return markup`<time datetime="${new Date(ms).toISOString()}" title="${exactTime(ms, timezone)}">${text}</time>`
}

/** Such as `2027-01-09 03:00:00 Europe/Berlin`. It is in UTC unless this process knows the zone. */
export function exactTime(ms: number, timezone = 'UTC'): string {
  const format = timezone === 'UTC' ? null : formats(timezone, () => formatFor(timezone))
  if (format === null) return new Date(ms).toISOString().replace(/T(.+)\.\d+Z$/, ' $1 UTC')
  return `${format.format(ms).replace(/^(\d+)\/(\d+)\/(\d+),/, '$3-$1-$2')} ${timezone}`
}

/** Making a formatter takes longer than writing a whole row. */
const formats = recent<string, Intl.DateTimeFormat | null>(64)

function formatFor(timeZone: string): Intl.DateTimeFormat | null {
  const two = '2-digit'
  const fields = { year: 'numeric', month: two, day: two, hour: two, minute: two, second: two } as const
  try {
    return new Intl.DateTimeFormat('en-US', { ...fields, hourCycle: 'h23', timeZone })
  } catch {
    return null
  }
}

/** Without fractions of a second, which would flicker. */
export function wholeDuration(ms: number | null | undefined): string {
  return typeof ms === 'number' ? roughDuration(ms).replace(/\.\d s$/, ' s') : ''
}
