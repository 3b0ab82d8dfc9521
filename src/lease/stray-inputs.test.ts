import { describe, expect, it } from 'vitest'
import type { LeaseInput } from './machine-types.ts'
import { foreign, leading, machine } from '../../test/support/lease-machine.ts'

type Machine = ReturnType<typeof machine>
type Input = LeaseInput<number>

const readOfNothing = (request: number): Input => ({
  type: 'read-done',
  request,
  outcome: { is: 'read', record: null, version: 9, token: 9n },
})
const appliedWrite = (request: number): Input => ({
  type: 'write-done',
  request,
  sentAt: { monotonicMs: 0, wallMs: 0, bootMs: 0 },
  outcome: { is: 'applied', version: 9, token: 9n },
})

const strayInputs: Record<string, (latest: number) => Input> = {
  'the answer to an earlier read': (latest) => readOfNothing(latest - 1),
  'the answer to an earlier write': (latest) => appliedWrite(latest - 1),
  'a second start': () => ({ type: 'start' }),
}

function after(m: Machine, ...steps: ((m: Machine) => unknown)[]): Machine {
  for (const step of steps) step(m)
  return m
}
const start = (m: Machine) => m.input({ type: 'start' })

// The last column has the timers that may still fire, but are not meant for this phase.
describe.each([
  ['a candidate that reads', () => after(machine(), start), ['look', 'renew']],
  ['a candidate that waits', () => after(machine(), start, (m) => m.sees(foreign, 5)), ['renew', 'deadline']],
  ['a candidate that writes', () => after(machine(), start, (m) => m.sees(null, 0)), ['look', 'renew']],
  ['a holder between two requests', () => leading(), ['look']],
  ['a holder that renews', () => after(leading(), (m) => m.timer('renew')), ['look', 'renew']],
  ['a holder that reads', () => after(leading(), (m) => m.hint()), ['look', 'renew']],
] as const)('%s', (_, begin, timers) => {
  it.each(Object.entries(strayInputs))('ignores %s', (_name, input) => {
    const m = begin()
    expect(m.input(input(m.state().lastRequest))).toEqual([])
  })

  it.each(timers)('ignores the timer %s', (timer) => {
    expect(begin().timer(timer)).toEqual([])
  })
})
