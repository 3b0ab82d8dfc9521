import { createMandate, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

const shop = createMandate({ name: 'cron', backend, signal: shutdownSignal() })

shop.cron('report', '* * * * * *', ({ tick, token }) => {
  console.log(`${process.pid} sends the report of ${tick.toISOString()} with token ${token}`)
})
