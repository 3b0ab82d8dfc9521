// The work that goes on during the maintenance of a store. It prints a line every 50 ms while it may work. With a backend
// as its argument, it is a replica that leads an election and runs a job. Without one, it is a command of `mandate run`.
import { writeSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'

const now = () => Number(process.hrtime.bigint()) / 1e6
const emit = (/** @type {object} */ line) =>
  writeSync(1, `${JSON.stringify({ pid: process.pid, ...line })}\n`)

/**
 * @param {{ kind: string, token: string | undefined, tick?: number }} facts
 * @param {() => boolean} isValid
 */
async function work(facts, isValid, forMs = Infinity) {
  const from = now()
  // The clock is read before each check, so the work was valid at every time that it reports.
  for (let until = from; isValid(); until = now()) {
    const isDone = until - from >= forMs
    emit({ event: 'working', ...facts, from, until, isDone })
    if (isDone) return
    await pause(50)
  }
}

/** @param {string | { module: string, options: object }} choice */
async function replica(choice) {
  const { createElection } = await import('mandate')
  const { createJobs } = await import('mandate/jobs')
  const { backendFromUrl } = await import('mandate/url')
  const backend =
    typeof choice === 'string'
      ? await backendFromUrl(choice)
      : (await import(choice.module)).createBackend(choice.options, {})
  void createElection({ name: 'lead', backend }).lead((leadership) =>
    work({ kind: 'lead', token: String(leadership.token) }, () => leadership.isValid()),
  )
  createJobs({ name: 'jobs', backend }).every('frequent', 2000, (run) =>
    work({ kind: 'job', token: String(run.token), tick: run.tick.getTime() }, () => run.isValid(), 1000),
  )
}

emit({ event: 'start' })
if (process.argv[2] === undefined)
  await work({ kind: 'run', token: process.env['MANDATE_TOKEN'] }, () => true)
else await replica(JSON.parse(process.argv[2]))
