/** The recipe for migrations in docs/guides/migrations.md, as tests for a real server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createMandate, type Mandate } from '../../src/app/index.ts'
import type { Backend } from '../../src/index.ts'
import { documentedCode, importWithSources } from '../conformance/documented-example.ts'

const { migrateInTurn } = await importWithSources<{
  migrateInTurn: (shop: Mandate, migrate: () => Promise<unknown>) => Promise<void>
}>(
  'migrate-in-turn',
  `export async function migrateInTurn(shop, migrate) {
    ${documentedCode('guides/migrations', '## Migrating at startup')}
  }`,
)

export type BackendOf = (options: {
  database: string
  leaseMs: number
  onBackgroundFailure(): void
}) => Backend

export function testRecipes(backendOf: BackendOf, url: () => string): void {
  /** Each application has a backend of its own, and stands for a process. */
  function newReplica(): Mandate {
    const backend = backendOf({ database: url(), leaseMs: 5000, onBackgroundFailure: () => undefined })
    onTestFinished(() => backend.close())
    return createMandate({ name: 'shop', backend, logger: false })
  }

  it('a replica that shuts down while it waits for its turn to migrate is not told to serve', async () => {
    await using _held = await newReplica().acquireLock('migrations')
    const shop = newReplica()
    const migrate = vi.fn(async () => undefined)
    const waiting = migrateInTurn(shop, migrate)
    await sleep(200)
    await Promise.all([expect(waiting).rejects.toMatchObject({ code: 'CLOSED' }), shop.close()])
    expect(migrate).not.toHaveBeenCalled()
  })

  it('three replicas migrate in turn, and one whose migration fails gets its error', async () => {
    const steps: string[] = []
    const migrate = async (): Promise<void> => {
      steps.push('begin')
      await sleep(20)
      steps.push('end')
    }
    const failing = migrateInTurn(newReplica(), () => Promise.reject(new Error('a syntax error')))
    await Promise.all([
      expect(failing).rejects.toThrow('a syntax error'),
      migrateInTurn(newReplica(), migrate),
      migrateInTurn(newReplica(), migrate),
    ])
    expect(steps).toEqual(['begin', 'end', 'begin', 'end'])
  })
}
