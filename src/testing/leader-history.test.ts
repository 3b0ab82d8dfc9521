import { describe, expect, it } from 'vitest'
import type { LossReason } from '../contract/backend.ts'
import type { Leadership } from '../election/leadership/leadership.ts'
import { leaderHistory } from './leader-history.ts'

/** A leadership whose behaviour the test controls, including incorrect behaviour. */
class Held {
  valid = true
  readonly leadership: Leadership
  readonly #abort = new AbortController()
  #resolve!: (reason: LossReason) => void

  constructor(
    candidateId: string,
    token: bigint,
    o: Partial<Pick<Leadership, 'electionName' | 'exclusivity'>> = {},
  ) {
    const lost = new Promise<LossReason>((resolve) => (this.#resolve = resolve))
    const given = { candidateId, token, electionName: 'billing', exclusivity: 'time', ...o }
    const made: unknown = {
      ...given,
      signal: this.#abort.signal,
      leaseSignal: this.#abort.signal,
      lost,
      isValid: () => this.valid,
    }
    this.leadership = made as Leadership
  }

  abort(): void {
    this.#abort.abort()
  }

  async loses(reason: LossReason = 'expired'): Promise<void> {
    this.valid = false
    this.abort()
    this.#resolve(reason)
    await this.leadership.lost
  }
}

function history() {
  let now = 0
  return leaderHistory({ now: () => (now += 10) })
}

describe('leaderHistory', () => {
  it('accepts one leader after the other', async () => {
    const seen = history()
    const [a, b] = [new Held('a', 3n), new Held('b', 5n)]
    seen.elected(a.leadership)
    seen.effect({ resource: 'ledger', token: 3n })
    await a.loses()
    seen.elected(b.leadership)
    seen.effect({ resource: 'ledger', token: 5n })
    seen.effect({ resource: 'ledger', token: 3n, accepted: false })
    expect(seen.violations).toEqual([])
    expect(() => seen.assertSafe()).not.toThrow()
    expect(seen.leading()).toEqual([b.leadership])
  })

  // If each effect were compared with every later leadership, this test would time out.
  it('finds the owner of an effect quickly after many leaderships', async () => {
    const seen = history()
    seen.elected(new Held('a', 1n, { electionName: 'relay' }).leadership)
    for (let token = 2n; token < 20_000n; token++) {
      const held = new Held('b', token)
      seen.elected(held.leadership)
      await held.loses()
    }
    for (let count = 0; count < 200_000; count++) seen.effect({ resource: 'ledger', token: 1n })
    expect(seen.violations).toEqual([])
  })

  it('detects two valid leaderships, both at an event and at the end', () => {
    const seen = history()
    seen.elected(new Held('a', 3n).leadership)
    seen.elected(new Held('b', 5n).leadership)
    expect(() => seen.assertSafe()).toThrow(/'billing' has 2 valid leaderships: a with 3 and b with 5/)
  })

  it('accepts two valid leaderships in token mode, and in two elections', () => {
    const seen = history()
    const inTokenMode = { exclusivity: 'token' } as const
    seen.elected(new Held('a', 3n, inTokenMode).leadership)
    seen.elected(new Held('b', 5n, inTokenMode).leadership)
    seen.elected(new Held('a', 3n, { electionName: 'mail' }).leadership)
    expect(seen.violations).toEqual([])
  })

  it.each([
    ['a token twice', ['time', 3n, 3n], /token 3 of 'billing' was a's, and is b's/],
    ['a token twice in token mode', ['token', 3n, 3n], /token 3 of 'billing' was a's, and is b's/],
    ['a smaller token', ['time', 5n, 3n], /b leads 'billing' with 3, after 5/],
  ] as const)('detects %s', async (_what, [exclusivity, first, second], message) => {
    const seen = history()
    const a = new Held('a', first, { exclusivity })
    seen.elected(a.leadership)
    await a.loses()
    seen.elected(new Held('b', second, { exclusivity }).leadership)
    expect(() => seen.assertSafe()).toThrow(message)
  })

  it('detects that a resource accepts an old token', () => {
    const seen = history()
    seen.effect({ resource: 'ledger', token: 5n })
    seen.effect({ resource: 'mail', token: 3n })
    expect(seen.violations).toEqual([])
    seen.effect({ resource: 'ledger', token: 3n })
    expect(() => seen.assertSafe()).toThrow(/'ledger' took 3 after 5/)
  })

  it('detects work that continues after its lease has ended', async () => {
    const seen = history()
    const a = new Held('a', 3n)
    seen.elected(a.leadership)
    await a.loses()
    seen.effect({ resource: 'ledger', token: 3n, accepted: false })
    expect(seen.violations).toEqual([])
    seen.effect({ resource: 'ledger', token: 3n })
    expect(() => seen.assertSafe()).toThrow(/a wrote 'ledger' with 3 after its lease had ended/)
  })

  it('detects a second win without a loss in between', () => {
    const seen = history()
    const a = new Held('a', 3n)
    seen.elected(a.leadership)
    a.valid = false
    seen.elected(new Held('a', 5n).leadership)
    expect(() => seen.assertSafe()).toThrow(/a leads 'billing' with 5, and did not lose 3/)
  })

  it('detects a win that is not valid, and a leadership that is valid after its signal aborted', () => {
    const seen = history()
    const late = new Held('a', 3n)
    late.valid = false
    seen.elected(late.leadership)
    const undead = new Held('b', 5n)
    seen.elected(undead.leadership)
    undead.abort()
    expect(seen.violations.map(({ message }) => message)).toEqual([
      "a was told that it leads 'billing' with 3, and is not valid",
      "b is valid in 'billing' although its signal has aborted",
    ])
  })

  it('prints all events in columns after a violation', async () => {
    const seen = history()
    const a = new Held('a', 3n)
    seen.elected(a.leadership)
    seen.note('the network fails')
    await a.loses('expired')
    seen.elected(new Held('b', 3n).leadership)
    seen.effect({ resource: 'ledger', token: 3n, note: 'invoice 7' })
    expect(String(seen).split('\n')).toEqual([
      '        ms  a                       b',
      '      10.0  leads billing with 3',
      '      20.0  -- the network fails',
      '      30.0  loses billing: expired',
      '      40.0                          leads billing with 3',
      "      60.0  -- VIOLATION: token 3 of 'billing' was a's, and is b's",
      '      70.0                          writes ledger with 3: invoice 7',
    ])
  })
})

it('fails a test that campaigns without the result of watch()', () => {
  const recorded = history()
  recorded.watch({ name: 'billing', leadership: new Held('a', 1n).leadership } as never)
  expect(() => recorded.assertSafe()).toThrow('campaign with the result of watch()')
})

it('compares string tokens as numbers', () => {
  const recorded = history()
  for (const token of ['10', '9']) recorded.effect({ resource: 'ledger', token: token as never })
  expect(() => recorded.assertSafe()).toThrow("'ledger' took 9 after 10")
})

it('prints a history with more lines than a call can have arguments', () => {
  const history = leaderHistory({ now: () => 0 })
  history.elected(new Held('a', 1n).leadership)
  for (let line = 0; line < 200_000; line++) history.note('a fault')
  expect(history.toString().split('\n')).toHaveLength(200_002)
})
