import { describe, expect, it } from 'vitest'
import type { ProcessIdentity, Start } from '../../../seams/storage.ts'
import type { PeerRecord } from '../wire/disk-format.ts'
import { PeerIdentities } from './admission.ts'
import { AdvertisedStarts } from './starts.ts'

const identitiesOf = (): PeerIdentities => new PeerIdentities([], () => undefined, 100)

/** `earlier` lists the run ids of the preceding starts, newest first. */
const advertised = (
  storageId: string,
  incarnation: number,
  run: string,
  ...earlier: string[]
): ProcessIdentity => ({
  storageId,
  incarnation,
  run,
  earlier: earlier.map((one, index) => ({ incarnation: incarnation - 1 - index, run: one })).toReversed(),
})

let runs = 0
/** A data directory: opened by one process after the other, and perhaps copied. */
class Folder {
  readonly #starts: Start[]

  constructor(starts: readonly Start[] = []) {
    this.#starts = [...starts]
  }

  open(): ProcessIdentity {
    const earlier = [...this.#starts]
    const start = { incarnation: earlier.length + 1, run: `run ${++runs}` }
    this.#starts.push(start)
    return { storageId: 'disk', ...start, earlier }
  }

  openTimes(times: number): ProcessIdentity {
    for (let i = 1; i < times; i++) this.open()
    return this.open()
  }

  copy(): Folder {
    return new Folder(this.#starts)
  }
}

/** One process and its part of handshakes. */
class Process {
  readonly #name: string
  readonly #starts: AdvertisedStarts
  readonly #identities: PeerIdentities

  constructor(name: string, identity: ProcessIdentity, remembered: readonly PeerRecord[] = []) {
    this.#name = name
    this.#starts = new AdvertisedStarts(identity)
    this.#identities = new PeerIdentities(remembered, () => undefined, 100)
  }

  /** Whether each lets the other in. The other one reads the hello first, as over TCP. */
  dials(other: Process): boolean {
    other.#starts.asked(this.#name, this.#identities.seen(other.#name))
    const hello = other.#identities.admit(this.#name, this.#starts.advertisedTo(other.#name), 1e9, false)
    if (hello.is === 'refused') return false
    const welcome = this.#identities.admit(other.#name, other.#starts.advertisedTo(this.#name), 1e9, false)
    return welcome.is !== 'refused'
  }
}

describe('PeerIdentities', () => {
  it('admits the same process again, and a restart on the same data', () => {
    const identities = identitiesOf()
    expect(identities.admit('b', advertised('disk', 3, 'x'), 0, false)).toEqual({ is: 'new', first: true })
    expect(identities.admit('b', advertised('disk', 3, 'x'), 1, false)).toEqual({ is: 'same' })
    expect(identities.admit('b', advertised('disk', 4, 'y', 'x'), 2, false)).toEqual({
      is: 'new',
      first: false,
    })
  })

  it("accuses nobody if a dead process's handshake is read after its successor's, unless it keeps dialling", () => {
    const identities = identitiesOf()
    const folder = new Folder()
    const [dead, restarted] = [folder.open(), folder.open()]
    identities.admit('b', restarted, 0, false)
    expect(identities.admit('b', dead, 5000, true)).toEqual({ is: 'overtaken' })
    expect(identities.admit('b', restarted, 5001, true)).toEqual({ is: 'same' })
    expect(identities.admit('b', dead, 7001, false).is).toBe('refused')
  })

  it('refuses a lower start, and an equal one of another process, forever', () => {
    const identities = identitiesOf()
    identities.admit('b', advertised('disk', 3, 'x'), 0, false)
    expect(identities.admit('b', advertised('disk', 2, 'y'), 1e9, false).is).toBe('refused')
    expect(identities.admit('b', advertised('disk', 3, 'y'), 1e9, false).is).toBe('refused')
    expect(identities.admit('b', advertised('disk', 3, 'x'), 1e9, false).is).toBe('same')
  })

  it('refuses an apparent restart while the first process still sends, because one of the directories is a copy', () => {
    const identities = identitiesOf()
    identities.admit('b', advertised('disk', 3, 'x'), 0, false)
    const beside = identities.admit('b', advertised('disk', 4, 'y', 'x'), 100, true)
    expect(beside).toMatchObject({ is: 'refused', kind: 'duplicate-id' })
    expect(identities.admit('b', advertised('disk', 3, 'x'), 100, true)).toEqual({ is: 'same' })
    // After a power failure the old connection was never closed. It must not keep the restarted peer out for long.
    expect(identities.admit('b', advertised('disk', 4, 'y', 'x'), 2101, true)).toEqual({
      is: 'new',
      first: false,
    })
  })

  it('refuses other data under a known id while its process runs, and takes it afterwards', () => {
    const written: PeerRecord[] = []
    const identities = new PeerIdentities([], (record) => written.push(record), 100)
    identities.admit('b', advertised('disk', 3, 'x'), 0, false)
    expect(identities.admit('b', advertised('other', 1, 'y'), 100, true)).toMatchObject({
      is: 'refused',
      kind: 'duplicate-peer',
    })
    expect(identities.admit('b', advertised('other', 1, 'y'), 1e9, false)).toEqual({
      is: 'new',
      first: false,
    })
    expect(written.at(-1)).toMatchObject({ storageId: 'other' })
  })

  it('stores each new process once', () => {
    const written: PeerRecord[] = []
    const identities = new PeerIdentities([], (record) => written.push(record), 100)
    identities.admit('b', advertised('disk', 3, 'x'), 0, false)
    identities.admit('b', advertised('disk', 3, 'x'), 1, false)
    identities.admit('b', advertised('disk', 2, 'w'), 2, false)
    identities.admit('b', advertised('disk', 4, 'y', 'x'), 3, false)
    expect(written).toEqual([
      { peer: 'b', storageId: 'disk', incarnation: 3, run: 'x' },
      { peer: 'b', storageId: 'disk', incarnation: 4, run: 'y' },
    ])
  })

  it('refuses a second process while the first may still run, for longer with slow heartbeats', () => {
    for (const [heartbeatMs, liveMs] of [
      [50, 2000],
      [500, 2500],
    ] as const) {
      const identities = new PeerIdentities([], () => undefined, heartbeatMs)
      identities.admit('b', advertised('disk', 3, 'x'), 0, false)
      identities.heard('b', 1000)
      const next = advertised('disk', 4, 'y', 'x')
      expect(identities.admit('b', next, 1000 + liveMs, true).is, `${heartbeatMs}`).toBe('refused')
      expect(identities.admit('b', next, 1001 + liveMs, true).is, `${heartbeatMs}`).toBe('new')
    }
  })

  it('tracks each peer separately', () => {
    const identities = identitiesOf()
    identities.admit('b', advertised('disk', 3, 'x'), 0, false)
    expect(identities.admit('c', advertised('disk', 1, 'y'), 0, false)).toEqual({ is: 'new', first: true })
  })

  it('refuses a restored directory however often it is started, and explains the fix', () => {
    const identities = identitiesOf()
    const folder = new Folder()
    folder.openTimes(3)
    const backup = folder.copy()
    identities.admit('b', folder.openTimes(2), 0, false)
    for (let start = 4; start <= 103; start++) {
      const identity = backup.open()
      expect(identity.incarnation).toBe(start)
      // The backup is refused however many starts it advertises, also by a peer that remembers the start from a file.
      for (const earlier of [identity.earlier, identity.earlier.slice(-32), []]) {
        expect(identities.admit('b', { ...identity, earlier }, 1e9, false).is).toBe('refused')
      }
      const reported = identities.admit('b', identity, 1e9, false)
      expect(reported).toMatchObject({ message: expect.stringContaining('restored or copied') })
      expect(reported).toMatchObject({ message: expect.stringContaining('Give it back its own directory') })
    }
    // Its own directory is accepted all the while.
    expect(identities.admit('b', folder.open(), 1e9, false).is).toBe('new')
  })

  it('refuses a second process with the same incarnation, as after a crash that lost a start', () => {
    const identities = identitiesOf()
    const folder = new Folder()
    const lost = folder.copy()
    identities.admit('b', folder.open(), 0, false)
    lost.open()
    expect(identities.admit('b', lost.open(), 1e9, false).is).toBe('refused')
  })
})

describe('a start that is too old for the list in a handshake', () => {
  const remembering = (peer: string, { storageId, incarnation, run }: ProcessIdentity): PeerRecord[] => [
    { peer, storageId, incarnation, run },
  ]

  it('is requested by the hello, and advertised in the next one', () => {
    const [ours, theirs] = [new Folder(), new Folder()]
    const [a, b] = [ours.open(), theirs.open()]
    const one = new Process('a', ours.openTimes(1000), remembering('b', b))
    const other = new Process('b', theirs.openTimes(1000), remembering('a', a))
    expect(one.dials(other)).toBe(false)
    expect(other.dials(one)).toBe(true)
    expect(one.dials(other)).toBe(true)
  })

  it('is not advertised by a restored directory, which stays refused', () => {
    const folder = new Folder()
    const backup = folder.copy()
    const remembered = remembering('b', folder.open())
    const watch = new Folder().open()
    for (const times of [1, 2, 40, 60]) {
      const restored = new Process('b', backup.openTimes(times))
      const other = new Process('a', watch, remembered)
      for (let i = 0; i < 3; i++) {
        expect(other.dials(restored)).toBe(false)
        expect(restored.dials(other)).toBe(false)
      }
    }
  })

  it('is advertised to no other peer, and fits a hello with the newest 32', () => {
    const folder = new Folder()
    folder.openTimes(99)
    const starts = new AdvertisedStarts(folder.open())
    const numbers = (peer: string) => starts.advertisedTo(peer).earlier.map(({ incarnation }) => incarnation)
    const newest = Array.from({ length: 32 }, (_, index) => 68 + index)
    expect(numbers('a')).toEqual(newest)
    starts.asked('a', 5)
    expect(numbers('a')).toEqual([5, ...newest])
    expect(numbers('c')).toEqual(newest)
    // Requesting a start that never happened, or one that is advertised anyway, adds nothing.
    for (const seen of [0, 100, 1e6, 99, null]) {
      starts.asked('a', seen)
      expect(numbers('a')).toEqual(newest)
    }
  })
})
