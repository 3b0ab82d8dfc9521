// Your work, in two parts, so that no transaction stays open while you wait for another service.
import { setTimeout as sleep } from 'node:timers/promises'

// This part is repeated after a crash, so send the id and the tick as an idempotency key if it changes anything. Pass
// `signal` to every request.
export async function download(customer, tick, signal) {
  await sleep(50, undefined, { signal })
  return { orders: 3 }
}

// Writes through `client` are committed once for each tick.
export async function store(client, customer, tick, { orders }) {
  await client.query('INSERT INTO syncs VALUES ($1, $2, $3)', [customer.id, tick, orders])
}
