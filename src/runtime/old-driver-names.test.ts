// oxlint-disable typescript/no-deprecated -- old names are tested
import { expect, it } from 'vitest'
import type { BackendDriver, CandidacyEvents } from '../contract/backend.ts'
import { defineBackend } from './define-backend.ts'
import { memoryCapabilities } from '../backends/memory/driver.ts'
import { createElection } from '../election/election.ts'

const calls = ['campaign', 'tryCampaign'] as const

it.each(calls)('%s() accepts onAsked, and a driver with facts, ask, asked and rose', async (call) => {
  let on!: CandidacyEvents
  const driver: BackendDriver = {
    facts: { ...memoryCapabilities, operatorRequests: true },
    open: () =>
      Promise.resolve({
        scope: 'test',
        enter: (_request, events) => {
          on = events
          queueMicrotask(() => {
            const renewal = { sentAt: backend.env.clock.holderInstant(), grantedMs: 60_000 }
            on.won({ token: 7n, renewal })
          })
          return {
            leave: () => Promise.resolve('left'),
            transfer: () => Promise.resolve('refused'),
            proclaim: () => Promise.resolve('done'),
          }
        },
        observe: () => ({ close: () => undefined }),
        close: () => Promise.resolve(),
      }),
    openObserver: () =>
      Promise.resolve({
        scope: 'test',
        observe: (_election, { led }) => {
          queueMicrotask(() => led({ id: 'a', token: 7n, metadata: {} }))
          return { close: () => undefined }
        },
        close: () => Promise.resolve(),
      }),
    ask: ({ to }) => {
      on.rose?.(8n)
      on.asked?.({ to })
      return Promise.resolve('told')
    },
  }
  const backend = defineBackend(() => driver, {
    timing: { leaseMs: 60_000, maxClockDrift: 0.001, tickMs: 1 },
  })
  expect(backend.facts).toBe(backend.capabilities)
  const requests: (string | null)[] = []
  await createElection({ name: 'e', backend })[call]({ onAsked: ({ to }) => requests.push(to) })
  expect(await backend.ask?.({ election: 'e', token: 7n, to: 'b' }, {})).toBe('told')
  expect(requests).toEqual(['b'])
  await backend.close()
})
