/** The table of what happens to locks and leases while the application keeps all connections of its client busy. */
import { expect, it, onTestFinished } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import type { Backend } from '../../src/contract/backend.ts'

export interface BusyClient {
  readonly backend: Backend
  /** Resolves when the application uses every connection, with a function that frees them. */
  fill(): Promise<() => Promise<unknown>>
  close(): unknown
}

export interface BusyPoolRow {
  readonly client: string
  /** True if Mandate cannot open a connection of its own, as the manual says of this client. */
  readonly waits?: boolean
  open(): BusyClient | Promise<BusyClient>
}

export function testBusyPools(rows: readonly BusyPoolRow[]): void {
  for (const [index, row] of rows.entries())
    it(`a free lock ${row.waits ? 'waits for' : 'does not wait for'} a busy ${row.client}`, async () => {
      const client = await row.open()
      const shop = createMandate({ name: `shop-${index}`, backend: client.backend, logger: false })
      onTestFinished(async () => {
        await shop.close()
        await client.backend.close()
        await client.close()
      })
      await shop.lock('warm', () => undefined, { waitMs: 60_000 })
      const free = await client.fill()
      const waitMs = row.waits ? 500 : 30_000
      const granted = await shop.lock('order:1', () => true, { waitMs }).catch(() => false)
      await free()
      expect(granted).toBe(!row.waits)
      expect(await shop.lock('order:1', () => true, { waitMs: 60_000 })).toBe(true)
    })
}
