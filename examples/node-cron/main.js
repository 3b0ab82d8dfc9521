import { once } from 'node:events'
import { createMandate, shutdownSignal } from 'mandate'
import cron from 'node-cron'
import { backend } from '../backend.js'

const shop = createMandate({ name: 'node-cron', backend })
cron.setRunCoordinator(shop)

const sendReport = ({ date }) => console.log(`${process.pid} sends the report of ${date.toISOString()}`)
cron.schedule('* * * * * *', sendReport, { name: 'report', distributed: true })

await once(shutdownSignal(), 'abort')
await cron.shutdown()
await shop.close()
