// Start Next.js with NEXT_MANUAL_SIG_HANDLE=true, or it exits before a running job has finished.
import { subscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { shutdownSignal } from 'mandate'

/** Returns a signal that aborts on SIGTERM or SIGINT. The process then finishes its requests, awaits `close` and exits. */
export function handleShutdown(close) {
  // Next.js does not expose its server, but Node.js names it with each request.
  const servers = new Set()
  subscribe('http.server.request.start', ({ server }) => servers.add(server))

  async function shutDown() {
    await Promise.all([...servers].map(closeServer))
    await close()
    process.exit(0)
  }

  const signal = shutdownSignal()
  signal.addEventListener('abort', () => void shutDown())
  // npm may forward a second SIGTERM, which must not cut off the open requests.
  process.on('SIGTERM', () => undefined)
  return signal
}

function closeServer(server) {
  // A client that kept its connection would hold up the shutdown.
  server.keepAliveTimeout = 1
  server.maxRequestsPerSocket = 1
  return once(server.close(), 'close')
}
