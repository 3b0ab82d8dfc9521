import { setTimeout as sleep } from 'node:timers/promises'
import { createMandate, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

// Every replica calls this every 30 s. Yours would read a table.
const loadTenants = () => ['acme', 'globex', 'hooli', 'initech', 'umbrella', 'wonka']

async function sync(tenant, { signal, token }) {
  console.log(`${process.pid} syncs ${tenant} with token ${token}`)
  try {
    // Your poller or connection goes here.
    while (!signal.aborted) await sleep(1000, undefined, { signal })
  } finally {
    console.log(`${process.pid} stops ${tenant}`)
  }
}

const crm = createMandate({ name: 'crm', backend, signal: shutdownSignal() })
// The short settleMs lets you watch the keys move. Keep the default of 30 s for rolling deploys.
crm.spread('tenants', loadTenants, sync, { settleMs: 2000 })
