// A replica of one contender, or the process that stores its schedules.
import pg from 'pg'
import { serveTasks } from '../harness/processes.mjs'
import { contenders } from './contenders.mjs'

const ZONES = [
  'America/Los_Angeles',
  'America/New_York',
  'America/Sao_Paulo',
  'Europe/London',
  'Europe/Berlin',
  'Asia/Kolkata',
  'Asia/Tokyo',
  'Australia/Sydney',
]

const { name, urls, count } = JSON.parse(process.argv[2])
const contender = contenders[name]
const setting = { urls, customersAt, pool: new pg.Pool({ connectionString: urls.postgres }) }
let begin
let peakBytes = 0

/** Daily schedules, each at the local time of the tick. */
function customersAt(tickMs) {
  const schedules = ZONES.map((timezone) => {
    const [hour, minute] = new Date(tickMs).toLocaleTimeString('en-GB', { timeZone: timezone }).split(':')
    return { cron: `${Number(minute)} ${Number(hour)} * * *`, timezone }
  })
  return Array.from({ length: count }, (_, at) => ({ id: `customer-${at}`, ...schedules[at % ZONES.length] }))
}

serveTasks({
  register: () => contender.register(setting),
  start: async () => void (await contender.start?.(setting)),
  prepare: async () => void (begin = await contender.prepare(setting)),
  async begin() {
    setInterval(() => (peakBytes = Math.max(peakBytes, process.memoryUsage.rss())), 100)
    await begin?.()
  },
  peak: async () => peakBytes,
})
