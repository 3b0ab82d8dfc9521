import { createMandate, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

// systemd signals all processes, and the primary passes its signal on. The second one must not end this worker.
process.on('SIGTERM', () => undefined)

const shop = createMandate({ name: 'node-cluster', backend, signal: shutdownSignal() })
shop.loop('poller', async ({ lost }) => {
  console.log(`worker ${process.pid} leads`)
  await lost
})

await shop.closed
// The channel to the primary process, or to PM2, would keep this one alive.
process.exit()
