import { setTimeout as sleep } from 'node:timers/promises'
import { createMandate } from 'mandate'
import { backend } from '../backend.js'
import { handleShutdown } from './shutdown.js'

export async function startJobs() {
  // A development server may load this file again, so the signal and the application live outside of it.
  const signal = (globalThis.shopSignal ??= handleShutdown(() => globalThis.shop.close()))
  const old = globalThis.shop
  const shop = (globalThis.shop = createMandate({ name: 'nextjs', backend, signal }))
  await old?.close()

  shop.cron('report', '*/5 * * * * *', async ({ tick }) => {
    console.log(`${process.pid} begins the report of ${tick.toISOString()}`)
    await sleep(2000)
    console.log(`${process.pid} has sent the report of ${tick.toISOString()}`)
  })
}
