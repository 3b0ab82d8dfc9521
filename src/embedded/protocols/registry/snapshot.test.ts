import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { apply, createRegistry, restoreRegistry, snapshotOf } from './registry.ts'
import type { Command } from './types.ts'

const name = fc.constantFrom('x', 'y', 'z')
const session = fc.constantFrom('a~1', 'a~2', 'b~1', 'c~1')
const metadata = fc.constantFrom({}, { port: '80' })
const request = fc.oneof(
  fc.record({
    type: fc.constant('campaign' as const),
    election: name,
    exclusivity: fc.constantFrom('time' as const, 'token' as const),
    priority: fc.nat(2),
    metadata,
  }),
  fc.record({ type: fc.constant('leave' as const), election: name }),
)
const host = fc.constantFrom(null, { peer: 'a', incarnation: 1 })
const command: fc.Arbitrary<Command> = fc.oneof(
  fc
    .record({ type: fc.constant('open' as const), session, leaseMs: fc.constant(100), host })
    .map((open) => ({ ...open, id: open.session.slice(0, 1) })),
  fc.record({
    type: fc.constant('batch' as const),
    session,
    number: fc.integer({ min: 1, max: 3 }),
    requests: fc.array(request, { maxLength: 3 }),
  }),
  fc.record({
    type: fc.constant('grant' as const),
    grants: fc.array(fc.record({ election: name, session }), { maxLength: 2 }),
  }),
  fc.record({ type: fc.constant('reopen' as const), session, epoch: fc.nat(20) }),
  fc.record({ type: fc.constant('close' as const), session }),
)

it('a restored registry equals the saved one, and behaves the same afterwards', async () => {
  await fc.assert(
    fc.property(
      fc.array(command, { maxLength: 40 }),
      fc.array(command, { maxLength: 10 }),
      (before, after) => {
        const saved = createRegistry({ tokenBase: 1000n })
        for (const [place, each] of before.entries()) apply(saved, place + 1, each)
        const restored = createRegistry({ tokenBase: 1000n })
        apply(restored, 1, { type: 'open', session: 'old', id: 'old', leaseMs: 1, host: null })
        restoreRegistry(restored, JSON.parse(JSON.stringify(snapshotOf(saved))))
        expect(restored).toEqual(saved)
        for (const [place, each] of after.entries()) {
          const index = before.length + place + 1
          expect(apply(restored, index, each)).toEqual(apply(saved, index, each))
        }
        // Also in the same order.
        expect(snapshotOf(restored)).toEqual(snapshotOf(saved))
      },
    ),
    { numRuns: 500 },
  )
})
