import { expect, it } from 'vitest'
import { createMandate } from '../app/index.ts'
import { createElection } from '../election/election.ts'
import { defineRecordStore } from '../runtime/record-store/define-record-store.ts'
import type { RecordStore } from '../runtime/record-store/stored-records.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { pause } from '../waiting/pause.ts'

it('tryLead() is skipped, and does not fail, while a lock of its process is still winning its election', async () => {
  const clock = manualClock()
  const texts = new Map<string, string>()
  const store: RecordStore = {
    scope: 'slow writes',
    read: async (name) => (texts.has(name) ? { text: texts.get(name)!, version: texts.get(name)! } : null),
    write: (name, text, expected) =>
      pause(clock, 500).then(() =>
        (texts.get(name) ?? null) === expected ? (texts.set(name, text), text) : null,
      ),
  }
  const backend = defineRecordStore(store, { clock, logger: false })
  const shop = createMandate({ name: 'shop', backend, logger: false })
  const election = createElection({ name: 'billing', backend, logger: false })

  const call = shop.lock('x', () => pause(clock, 5000).then(() => 'ran'), { exactName: 'billing' })
  await clock.advanceAsync(10)
  const results = Promise.allSettled([call, election.tryLead(() => 1)])
  await clock.advanceAsync(20_000)
  expect(await results).toMatchObject([{ value: 'ran' }, { value: { ran: false } }])
})
