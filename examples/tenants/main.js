import { setTimeout as sleep } from 'node:timers/promises'
import { shutdownSignal } from 'mandate'
import { createSpread } from 'mandate/spread'
import { backend } from '../backend.js'

// The short settleMs lets you watch the keys move. Keep the default of 30 s for rolling deploys.
const tenants = createSpread({ name: 'tenants', backend, settleMs: 2000 })
tenants.setKeys(['acme', 'globex', 'hooli', 'initech', 'umbrella', 'wonka'])

await tenants.lead(
  async (tenant, { signal, token }) => {
    console.log(`${process.pid} syncs ${tenant} with token ${token}`)
    try {
      // Your poller or connection goes here.
      while (!signal.aborted) await sleep(1000, undefined, { signal })
    } finally {
      console.log(`${process.pid} stops ${tenant}`)
    }
  },
  { signal: shutdownSignal() },
)
await tenants.close()
