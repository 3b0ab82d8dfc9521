// An application that only mounts the dashboard. On each message it reports the longest turn of its event loop.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createDashboard } from 'mandate/dashboard'
import { backendFromUrl } from 'mandate/url'

const dashboard = createDashboard({ backend: await backendFromUrl(process.argv[2]) })
const server = createServer(
  (request, response) => void dashboard.node(request, response, { user: 'ada', may: 'operate' }),
)
await once(server.listen(0, '127.0.0.1'), 'listening')

const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
let last = { cpuMs: cpuMs(), atMs: performance.now() }
let longestMs = 0
setInterval(() => {
  const now = { cpuMs: cpuMs(), atMs: performance.now() }
  // The time on the clock includes that of other processes, and the CPU time that of the compiler's threads.
  longestMs = Math.max(longestMs, Math.min(now.cpuMs - last.cpuMs, now.atMs - last.atMs))
  last = now
}, 1)
process.on('message', () => {
  process.send(longestMs)
  longestMs = 0
})
process.send(server.address().port)
