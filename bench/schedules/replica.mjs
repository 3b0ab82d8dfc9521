// A replica of one contender, or the process that stores its schedules.
import pg from 'pg'
import { serveTasks } from '../harness/processes.mjs'
import { contenders } from './contenders.mjs'

const SCHEDULES = 400
const ZONES = [
  'America/Anchorage',
  'America/Los_Angeles',
  'America/Denver',
  'America/Chicago',
  'America/Mexico_City',
  'America/New_York',
  'America/Sao_Paulo',
  'Europe/London',
  'Europe/Berlin',
  'Europe/Helsinki',
  'Europe/Istanbul',
  'Africa/Lagos',
  'Africa/Nairobi',
  'Asia/Dubai',
  'Asia/Kolkata',
  'Asia/Jakarta',
  'Asia/Singapore',
  'Asia/Tokyo',
  'Australia/Sydney',
  'Pacific/Auckland',
]

const { name, urls, count } = JSON.parse(process.argv[2])
const contender = contenders[name]
const pool = new pg.Pool({ connectionString: urls.postgres, application_name: 'operator' })
const setting = { urls, customersAt, pool }
let begin
let peakBytes = 0

/** Schedules that run twice a day, once at the local time of the tick. */
function customersAt(tickMs) {
  const schedules = ZONES.flatMap((timezone) => {
    const local = new Date(tickMs).toLocaleTimeString('en-GB', { timeZone: timezone })
    const [hour, minute] = local.split(':').map(Number)
    return Array.from({ length: SCHEDULES / ZONES.length }, (_, at) => ({
      cron: `${minute} ${hour},${(hour + 2 + at) % 24} * * *`,
      timezone,
    }))
  })
  return Array.from({ length: count }, (_, at) => ({ id: `customer-${at}`, ...schedules[at % SCHEDULES] }))
}

serveTasks({
  register: () => contender.register(setting),
  makeDue: async ({ atMs }) => void (await contender.makeDue?.(setting, atMs)),
  prepare: async () => void (begin = await contender.prepare(setting)),
  async begin() {
    setInterval(() => (peakBytes = Math.max(peakBytes, process.memoryUsage.rss())), 100)
    await begin?.()
  },
  peak: async () => peakBytes,
})
