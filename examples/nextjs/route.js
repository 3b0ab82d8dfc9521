// Copy this to app/summary/route.js. Only one instance sends a summary at a time.
import { setTimeout as sleep } from 'node:timers/promises'

export async function POST() {
  await globalThis.shop.lock('summary', ({ leaseSignal }) => sleep(2000, undefined, { signal: leaseSignal }))
  return new Response('sent')
}
