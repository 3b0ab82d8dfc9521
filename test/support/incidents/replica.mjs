// A replica for the table of incidents. It runs an election, a job, a spread and an application of one name, or some of
// them, on the backend of MANDATE_BACKEND. The work of the `broken` parts throws until a line arrives on stdin.
import { setTimeout as pause } from 'node:timers/promises'
import { createElection, shutdownSignal } from 'mandate'
import { createMandate } from 'mandate/app'
import { createJobs } from 'mandate/jobs'
import { createSpread } from 'mandate/spread'
import { backendFromUrl } from 'mandate/url'

const { name, id, leaseMs, parts, broken = [] } = JSON.parse(process.argv[2])
const backend = await backendFromUrl(process.env.MANDATE_BACKEND)
const common = { name, backend, leaseMs, candidate: { id } }
const running = []
const repair = Promise.withResolvers()
let isRepaired = false
let isFirstCall = true

/** The first call ignores its signal until the repair, and later ones do what `next` does. */
function deafOnce(next) {
  if (!isFirstCall) return next()
  isFirstCall = false
  console.log('began')
  return repair.promise
}

function work(part) {
  if (!isRepaired && broken.includes(part)) throw new Error(`no paper for the ${part}`)
}

if (parts.includes('election') || parts.includes('deaf election')) {
  const election = createElection(common)
  running.push(election)
  // Six quick failures would also be a crash loop, which takes a minute to clear.
  const onError = (error, attempt) => pause(attempt < 3 ? 0 : 20_000, console.error(error.message))
  const lead = ({ lost }) => (work('election'), lost)
  void election.lead(parts.includes('election') ? lead : (held) => deafOnce(() => lead(held)), { onError })
}
if (parts.includes('job')) {
  const jobs = createJobs({ ...common, timezone: 'UTC' })
  running.push(jobs)
  jobs.cron(`${name}-report`, '0 3 29 2 *', () => work('job'))
}
if (parts.includes('endless job'))
  createJobs({ ...common, timezone: 'UTC' }).cron(`${name}-report`, '0 3 29 2 *', () => new Promise(() => {}))
if (parts.includes('deaf job') || parts.includes('long lease')) {
  const jobs = createJobs({ ...common, timezone: 'UTC' })
  running.push(jobs)
  const options = parts.includes('long lease') ? { leaseMs: 6 * leaseMs } : {}
  jobs.cron(`${name}-report`, '0 3 29 2 *', () => deafOnce(() => undefined), options)
}
if (parts.includes('deaf key')) {
  const spread = createSpread({ ...common, settleMs: 0 })
  running.push(spread)
  spread.setKeys(['north', 'south'])
  const removed = () => (spread.setKeys(['north']), repair.promise)
  void spread.lead((key, { lost }) => (key === 'south' ? removed() : lost))
}
if (parts.includes('deaf list')) {
  const application = createMandate(common)
  running.push(application)
  void application.lock(['debit', 'credit'], () => deafOnce(() => undefined), { waitMs: Infinity })
}
if (parts.includes('spread')) {
  const spread = createSpread({ ...common, settleMs: 0 })
  running.push(spread)
  spread.setKeys(['north', 'south'])
  void spread.lead((key, { lost }) => (key === 'south' && work('spread'), lost))
}
if (parts.includes('application')) {
  const application = createMandate(common)
  running.push(application)
  application.loop('relay', ({ lost }) => lost)
  application.spread('tenants', ['north', 'south'], (_, { lost }) => lost, { settleMs: 0 })
}

void repair.promise.then(() => (isRepaired = true))
process.stdin.on('data', repair.resolve).on('end', () => process.exit())
shutdownSignal().addEventListener('abort', () => {
  void Promise.all(running.map((each) => each.close())).then(() => process.exit())
})
