import { readFile, rename, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createMandate, isMandateError, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'

const signal = shutdownSignal()
const shop = createMandate({ name: 'locks', backend, signal })
const file = join(tmpdir(), 'mandate-example-invoice')

// Without the lock, two processes would read the same number and both use it.
async function nextInvoice(lock) {
  const number = Number(await readFile(file, { encoding: 'utf8', flag: 'a+' })) + 1
  await sleep(100)
  lock.assertValid()
  await writeFile(`${file}.new`, String(number))
  await rename(`${file}.new`, file)
  return number
}

while (!signal.aborted) {
  try {
    const result = await shop.tryLock('invoice-number', nextInvoice, { waitMs: 5000 })
    console.log(result.ran ? `${process.pid} writes invoice ${result.value}` : 'somebody else holds the lock')
  } catch (error) {
    if (isMandateError(error, 'BACKEND_UNAVAILABLE')) console.log('the store is down')
    else throw error
  }
  await sleep(200)
}
