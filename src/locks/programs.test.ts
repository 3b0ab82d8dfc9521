import { it } from 'vitest'
import { pause } from '../waiting/pause.ts'
import { LOCK_PROGRAMS } from '../../test/support/lock-programs.ts'
import type { Stage } from '../../test/support/lock-stage.ts'
import { testFleet } from '../../test/app/fleet.ts'

const STEP_MS = 50
const LIMIT_MS = 120_000

it.each(Object.entries(LOCK_PROGRAMS))('on memory(), %s', async (_, program) => {
  const fleet = testFleet()
  let count = 0
  const replica: Stage['replica'] = async (options) => {
    const id = `replica-${++count}`
    const backend = fleet.connect(id)
    const shop = fleet.application(id, { ...options, backend })
    await shop.lock('warm', () => undefined)
    return { shop, backend, cut: () => fleet.store.faults.disconnect(backend) }
  }
  const { leaseMs, failures } = fleet
  const running = program({ leaseMs, failures, replica, sleep: (ms) => pause(fleet.clock, ms) })
  const state = { hasEnded: false }
  void Promise.allSettled([running]).then(() => (state.hasEnded = true))
  for (let ms = 0; !state.hasEnded && ms < LIMIT_MS; ms += STEP_MS) await fleet.pass(STEP_MS)
  await fleet.settle(running)
})
