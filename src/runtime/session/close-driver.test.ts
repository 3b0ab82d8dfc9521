import { once } from 'node:events'
import { expect, it } from 'vitest'
import { closeDriver } from './close-driver.ts'
import type { SessionDriver } from './store-driver.ts'

it('reports a close that timed out as an outage, not as a cancellation', async () => {
  const close = ({ signal }: { signal: AbortSignal }) => once(new EventTarget(), 'answer', { signal })
  const reports: unknown[] = []
  const driver = { close } as unknown as SessionDriver
  await closeDriver(
    driver,
    async () => 'unknown',
    (_, error) => reports.push(error),
  )
  expect(reports).toMatchObject([
    { code: 'BACKEND_UNAVAILABLE', message: 'the store did not answer in time' },
  ])
})
