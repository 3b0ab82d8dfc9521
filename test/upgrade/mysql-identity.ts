/**
 * Releases up to 0.8.0 take every change of MySQL's identity for a restart, and later ones excuse a carry of
 * `uuid_short()`. They share one data-loss marker, which must never talk either of them out of a wait.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { mysql } from '../../src/backends/mysql.ts'
import type { createElection } from '../../src/index.ts'
import { copyTables, MysqlServer, urlOf } from '../servers/mysql.ts'
import { FaultProxy } from '../servers/proxy.ts'
import { built, checkout, type Build } from './releases.ts'

/** No wait ends during a test. */
const LEASE_MS = 600_000

async function entryOf<Module>({ folder }: Build, name: string): Promise<Module> {
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string }>
  }
  return (await import(pathToFileURL(join(folder, exports[name]!.default)).href)) as Module
}

/** A backend of that build. `campaign()` resolves with 'leads', or with the reason for which it waits. */
async function processOf(build: Build, address: string) {
  const core = await entryOf<{ createElection: typeof createElection }>(build, '.')
  const store = await entryOf<{ mysql: typeof mysql }>(build, './mysql')
  let waits = (_reason: string): void => undefined
  const backend = store.mysql({
    database: urlOf(address),
    leaseMs: LEASE_MS,
    onBackgroundFailure: ({ activity, error }) => activity === 'await-lease' && waits(String(error)),
  })
  onTestFinished(() => backend.close())
  const candidate = { id: crypto.randomUUID() }
  const campaign = (name: string) =>
    new Promise<string>((resolve, reject) => {
      waits = resolve
      const election = core.createElection({ name, backend, candidate, logger: false })
      election.lead(({ lost }) => (resolve('leads'), lost)).catch(reject)
    })
  return { campaign, close: () => backend.close() }
}

async function startServer(): Promise<MysqlServer> {
  const server = await MysqlServer.start()
  onTestFinished(() => server.close())
  return server
}

export function playMysqlIdentity(version: string): void {
  describe(`MySQL's identity beside ${version}`, { timeout: 280_000 }, () => {
    it("the checkout trusts that release's marker after a carry", async () => {
      const server = await startServer()
      const earlier = await processOf(await built(version), server.address)
      expect(await earlier.campaign('first')).toBe('leads')
      await earlier.close()
      await server.age()
      expect(await (await processOf(checkout, server.address)).campaign('second')).toBe('leads')
    })

    for (const event of ['restart', 'failover'])
      for (const noticer of ['checkout', version])
        it.each(['running', 'new'])(
          `a %s process of ${noticer} notices a ${event}, and warns the other`,
          async (kind) => {
            const release = await built(version)
            const [own, other] = noticer === version ? [release, checkout] : [checkout, release]
            const primary = await startServer()
            const next = event === 'restart' ? primary : await startServer()
            const front = await FaultProxy.to(primary.address)
            onTestFinished(() => front.close())

            await primary.age()
            const writer = await processOf(other, front.address)
            expect(await writer.campaign('first')).toBe('leads')
            await writer.close()
            const process = await processOf(own, front.address)
            if (kind === 'running') expect(await process.campaign('second')).toBe('leads')

            if (event === 'restart') {
              // The start time is in seconds, and the carry has put the identity one second ahead.
              await sleep(2000)
              await primary.restart()
            } else await copyTables(primary, next)
            await next.age()
            front.redirect(next.address)
            expect(await process.campaign('third')).toContain('restarted or replaced')
            const warned = await processOf(other, front.address)
            expect(await warned.campaign('fourth')).toContain('just created, restarted or restored')
          },
        )
  })
}
