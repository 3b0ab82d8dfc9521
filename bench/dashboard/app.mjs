// An application that only mounts the dashboard. On each message it reports the longest turn of its event loop.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createDashboard } from 'mandate/dashboard'
import { backendFromUrl } from 'mandate/url'

const dashboard = createDashboard({ backend: await backendFromUrl(process.argv[2]) })
const server = createServer(
  (request, response) => void dashboard.node(request, response, { user: 'ada', may: 'operate' }),
)
await once(server.listen(0, '127.0.0.1'), 'listening')

/** The time that the main thread has run, without other processes or the compiler's threads. It needs Linux. */
const cpuMs = () => Number(readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ')[0]) / 1e6
let lastMs = cpuMs()
let longestMs = 0
setInterval(() => {
  const nowMs = cpuMs()
  longestMs = Math.max(longestMs, nowMs - lastMs)
  lastMs = nowMs
}, 1)
process.on('message', () => {
  process.send(longestMs)
  longestMs = 0
})
process.send(server.address().port)
