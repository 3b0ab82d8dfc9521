import { describe, expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import type { LeaseRecord } from './lease-store.ts'
import { StoredRecords } from './stored-records.ts'
import type { RecordStore } from './stored-records.ts'

const { signal } = new AbortController()
const won: LeaseRecord = {
  holder: 'a',
  incarnation: 'a1',
  leaseMs: 1000,
  transitions: 1,
  exclusivity: 'time',
  metadata: {},
}
const released = { ...won, holder: '', incarnation: '' }

/** An in-memory store that uses each string as its own version, and processes that share it. */
function store(wrong: (right: RecordStore) => Partial<RecordStore> = () => ({})) {
  const texts = new Map<string, string>()
  const connection: RecordStore = {
    scope: 'memory',
    read: (name) => {
      const text = texts.get(name)
      return Promise.resolve(text === undefined ? null : { text, version: text })
    },
    write: (name, text, expected) => {
      if ((texts.get(name) ?? null) !== expected) return Promise.resolve(null)
      texts.set(name, text)
      return Promise.resolve(text)
    },
  }
  const clock = manualClock({ wallMs: 1_000_000 })
  const process = (wallMs = 1_000_000) =>
    new StoredRecords(
      { ...connection, ...wrong(connection) },
      {
        clock: clock.sibling({ wallMs }),
        random: seededRandom(wallMs),
        report: () => undefined,
      },
    )
  return { texts, process }
}

/** Writes without a condition. */
async function put(records: StoredRecords<string>, next: LeaseRecord) {
  const { version } = await records.read('billing', { signal })
  return records.write('billing', next, version, { signal })
}

describe('the token of a stored record', () => {
  it("is the winner's clock in microseconds, is kept by renewals, and increases with the next win", async () => {
    const { process } = store()
    const a = process()
    expect(await put(a, won)).toMatchObject({ is: 'applied', token: 1_000_000_000n })
    expect(await put(a, { ...won, metadata: { v: '2' } })).toMatchObject({ token: 1_000_000_000n })
    expect(await put(a, released)).toMatchObject({ token: 1_000_000_000n })
    const late = process(0)
    expect(await put(late, { ...won, transitions: 2 })).toMatchObject({ token: 1_000_000_001n })
    expect(await process().read('billing', { signal })).toMatchObject({ token: 1_000_000_001n })
  })

  it('grows after the record was deleted, by the clock or from the last known token', async () => {
    const { process, texts } = store()
    const a = process()
    await put(a, won)
    await put(a, released)
    texts.clear()
    expect(await put(process(1_000_001), won)).toMatchObject({ token: 1_000_001_000n })
    texts.clear()
    const seen = process(0)
    await put(a, won)
    await seen.read('billing', { signal })
    await put(a, released)
    texts.clear()
    expect(await put(seen, { ...won, transitions: 2 })).toMatchObject({ token: 1_000_000_002n })
  })
})

describe('a stored record', () => {
  it('is remembered after its deletion by a process that has read it', async () => {
    const { process, texts } = store()
    const a = process()
    const before = await put(a, won)
    texts.clear()
    const seen = await a.read('billing', { signal })
    expect(seen).toMatchObject({ record: { holder: 'a' }, token: 1_000_000_000n })
    expect(seen).not.toMatchObject({ version: (before as { version: string }).version })
    expect(await put(a, won)).toMatchObject({ is: 'applied', token: 1_000_000_000n })
    texts.clear()
    expect(await process().read('billing', { signal })).toMatchObject({ record: null, token: 0n })
  })

  it('stays unconfirmed if a repeated write fails because its first attempt took effect', async () => {
    const { process } = store(({ write }) => ({
      write: async (...request) => {
        await write(...request)
        return write(...request)
      },
    }))
    const a = process()
    const { version } = await a.read('billing', { signal })
    expect(await a.write('billing', won, version, { signal })).toMatchObject({ is: 'unknown' })
    expect(await a.read('billing', { signal })).toMatchObject({ record: { holder: 'a' } })
    expect(await a.write('billing', won, version, { signal })).toEqual({ is: 'conflict' })
  })

  it('is refused if the text is not an election record, or if a write gives no new version', async () => {
    const { process, texts } = store()
    for (const text of ['{}', 'null', 'mine', '{"holder":"a","token":"1","transitions":1}']) {
      texts.set('billing', text)
      await expect(process().read('billing', { signal })).rejects.toThrow("the text of 'billing' is not")
    }
    const constant = store(() => ({ write: () => Promise.resolve('1') })).process()
    const { version } = (await put(constant, won)) as { version: string }
    await expect(constant.write('billing', won, version, { signal })).rejects.toThrow(
      'each write needs a new',
    )
  })

  it.each([false, undefined, 0, ''])('%j means a failed condition, not a version', async (answer) => {
    const records = store(() => ({ write: () => Promise.resolve(answer as never) })).process()
    expect(await put(records, won)).toEqual({ is: 'conflict' })
  })

  it('accepts 0 as a version if a read returns the written text', async () => {
    const records = store((right) => ({
      write: (...call) => right.write(...call).then(() => 0 as never),
      read: (...call) => right.read(...call).then((found) => found && { ...found, version: 0 as never }),
    })).process()
    expect(await put(records, won)).toMatchObject({ is: 'applied' })
  })
})

it('a watch ends when its signal aborts, even if the client ignores the signal', async () => {
  const { process } = store(() => ({ watch: () => new Promise(() => undefined) }))
  const closed = new AbortController()
  const watching = process().watch?.('billing', '', () => undefined, closed)
  closed.abort()
  await expect(watching).rejects.toMatchObject({ code: 'CANCELLED' })
})

describe('a store that returns the wrong thing', () => {
  it("a client's result object is rejected as a version, whether or not the condition held", async () => {
    const { process } = store((right) => ({
      write: async (...call) => ({ rowCount: (await right.write(...call)) === null ? 0 : 1 }) as never,
    }))
    const [first, second] = [process(), process(2_000_000)]
    const { version } = await second.read('billing', { signal })
    await expect(put(first, won)).rejects.toThrow('write() of the store must return the new version')
    expect(await second.write('billing', won, version, { signal })).toEqual({ is: 'conflict' })
  })

  it.each([
    [(text: string) => text, '{ text, version }'],
    [(text: string) => ({ text: JSON.parse(text) as unknown, version: 1 }), '{ text, version }'],
    [(text: string) => ({ text, version: 1n }), 'strings or numbers'],
  ])('the error blames read() rather than the record (%#)', async (shape, expected) => {
    const { texts, process } = store(() => ({
      read: async (name) => (texts.has(name) ? (shape(texts.get(name) ?? '') as never) : null),
    }))
    await put(process(), won)
    await expect(process().read('billing', { signal })).rejects.toThrow(expected)
  })
})
