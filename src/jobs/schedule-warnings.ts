/** Schedules that are valid, but probably do not mean what their author thinks. They keep their meaning. */

/** IANA names that look like abbreviations, and mean what they seem to. */
const PLAIN_ZONES = new Set(['UTC', 'UCT', 'GMT', 'WET', 'CET', 'MET', 'EET', 'HST', 'PRC', 'ROC', 'ROK'])

/** AWS ends its six fields with the year, and has `?` for the day or the weekday. Here that is the hour or the month. */
export function warningAboutExpression(expression: string): string | undefined {
  const fields = expression.trim().split(/\s+/)
  const [second, minute, hour, day, month, weekday] = fields.map((field) => (field === '?' ? '*' : field))
  if (fields.length !== 6 || (fields[2] !== '?' && fields[4] !== '?')) return undefined
  const meaning = `second ${second}, minute ${minute}, hour ${hour}, day ${day}, month ${month} and weekday ${weekday}`
  const fix = /\d/.test(month ?? '')
    ? 'leave out the year, and write weekdays as names, because AWS counts Sunday as 1'
    : `write '${[second, minute, hour, day, month].join(' ')}'`
  return `'${expression}' means ${meaning}, because six fields begin with the second. If it comes from AWS, ${fix}`
}

/** ICU accepts some abbreviations, but its `BST` is Bangladesh, and its `EST` has no daylight saving time. */
export function warningAboutZone(zone: string): string | undefined {
  if (!/^[a-z]{3}$/i.test(zone) || PLAIN_ZONES.has(zone.toUpperCase())) return undefined
  const format = Intl.DateTimeFormat('en', { timeZone: zone, timeZoneName: 'longGeneric' })
  const name = format.formatToParts().find(({ type }) => type === 'timeZoneName')?.value
  return `the time zone '${zone}' means ${format.resolvedOptions().timeZone} (${name}). Abbreviations are ambiguous, so write a name such as 'Europe/London'`
}
