/** Runs the programs of `test/support/lock-programs.ts` on a real server, each as an application of its own. */
import { setTimeout as sleep } from 'node:timers/promises'
import { it } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import type { Backend, BackgroundFailure } from '../../src/contract/backend.ts'
import { LOCK_PROGRAMS } from '../support/lock-programs.ts'
import type { Stage } from '../support/lock-stage.ts'
import type { LoneServer } from './lone-server.ts'
import { FaultProxy } from './proxy.ts'

const LEASE_MS = 4000

interface Common {
  readonly leaseMs: number
  readonly onBackgroundFailure: (failure: BackgroundFailure) => void
}

/** `connect` gets the address of a proxy in front of the server. */
export function playLockPrograms(
  server: () => LoneServer,
  connect: (address: string, options: Common) => Backend,
): void {
  for (const [index, [name, program]] of Object.entries(LOCK_PROGRAMS).entries())
    it.concurrent(name, async () => {
      await using opened = new AsyncDisposableStack()
      const failures: unknown[] = []
      const replica: Stage['replica'] = async (options) => {
        const proxy = opened.adopt(await FaultProxy.to(server().address), (each) => each.close())
        const onBackgroundFailure = ({ error }: BackgroundFailure): void => void failures.push(error)
        const backend = connect(proxy.address, { leaseMs: LEASE_MS, onBackgroundFailure })
        opened.defer(() => backend.close())
        opened.defer(() => proxy.heal())
        const shop = createMandate({ ...options, name: `shop-${index}`, backend, logger: false })
        await shop.lock('warm', () => undefined)
        return { shop, backend, cut: () => proxy.blackHole() }
      }
      await program({ leaseMs: LEASE_MS, failures, replica, sleep })
    })
}
