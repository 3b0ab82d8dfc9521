/** Runs the sales that the manual prints, under a lock whose holder is paused between its read and its write. */
import { stripTypeScriptTypes } from 'node:module'
import { compileFunction } from 'node:vm'
import { memory, memorySpace } from '../../../src/backends/memory.ts'
import type { Backend } from '../../../src/contract/backend.ts'
import * as fencing from '../../../src/fencing/index.ts'
import { createMandate, type Mandate } from '../../../src/index.ts'

/** Runs a block of the manual with the names that it leaves out, and resolves with what it returns. */
export function printedProgram(code: string, names: Record<string, unknown>): Promise<unknown> {
  const given = { ...fencing, ...names }
  const body = stripTypeScriptTypes(`(async () => { ${code.replaceAll(/^import .*/gm, '')} })()`)
  return compileFunction(`return ${body}`, Object.keys(given))(...Object.values(given)) as Promise<unknown>
}

export interface Seller {
  readonly backend: Backend
  readonly shop: Mandate
  /** The sale calls this between its read and its write. It resolves with a price. */
  readonly pause: () => Promise<number>
}

/**
 * Sells on two replicas. The first loses its lock after its read, and writes once the second has read too. The second
 * writes last, and has to succeed. Resolves with the error of the first.
 */
export async function sellWithPause(sell: (seller: Seller) => Promise<unknown>): Promise<unknown> {
  const space = memorySpace()
  const sellOn = async (backend: Backend, pause: () => Promise<unknown>): Promise<unknown> => {
    await using shop = createMandate({ name: 'shop', backend, logger: false })
    return await sell({ backend, shop, pause: () => pause().then(() => 40) })
  }
  await using former = memory({ space, timing: { leaseMs: 1000 }, logger: false })
  await using successor = memory({ space, timing: { leaseMs: 60_000 } })
  const [firstHasRead, secondHasRead] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]

  const first = sellOn(former, async () => {
    space.disconnect(former)
    firstHasRead.resolve()
    await secondHasRead.promise
    space.reconnect(former)
  })
  await Promise.race([firstHasRead.promise, first])
  const refusal = first.catch((error: unknown) => error)
  await sellOn(successor, () => {
    secondHasRead.resolve()
    return refusal
  })
  return await refusal
}
