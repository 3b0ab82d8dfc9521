/**
 * The disk of one peer. It keeps groups of records, and turns them into the bytes of the real log format when a process
 * starts. So the product's own recovery reads torn writes and flipped bits.
 */
import { missingBytes, type DurableMark } from '../../src/embedded/cluster/log/durable-mark.ts'
import { encodeGroup, encodeHeader, encodeRecords } from '../../src/embedded/cluster/log/log-format.ts'
import { scanLog, type LogContents } from '../../src/embedded/cluster/log/log-recovery.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import { isBlank, startsOf } from '../../src/embedded/cluster/wire/folder-records.ts'
import type { Recovered, Start } from '../../src/seams/storage.ts'
import type { Tally } from '../network/route.ts'
import type { Stream } from '../plan/random-streams.ts'

/** The records that one fsync made durable. */
export interface Group {
  readonly records: readonly LogRecord[]
  /** Encoded when first needed. */
  bytes: Buffer | null
}

/** An old copy of a folder. */
export interface Snapshot {
  readonly groups: readonly Group[]
  readonly incarnation: number
}

interface ImageOptions {
  readonly chance: Stream
  readonly tally: Tally
  readonly peer: string
  readonly cluster: string
}

export class DiskImage {
  readonly #options: ImageOptions
  #groups: Group[] = []
  #incarnation = 0
  /** The bytes after the last group, which a crash or a failed write has left. */
  #tail: Buffer = Buffer.alloc(0)
  /** Flipped bits: the byte, as a share of the whole, and the bit in it. */
  readonly #flips: { readonly at: number; readonly bit: number; byte?: number }[] = []
  /** The first part of a log that was cut back, until a process starts with it. */
  #rest: { readonly groups: readonly Group[]; readonly mark: DurableMark } | null = null

  constructor(options: ImageOptions) {
    this.#options = options
    this.clear(false)
  }

  /**
   * Replaces the folder by another one: a new one, or one that is a member of the cluster already. The number of its
   * starts grows, as for a folder that was created later.
   */
  clear(blank: boolean): void {
    const { chance, cluster, peer } = this.#options
    const identity: LogRecord = {
      type: 'identity',
      cluster,
      peer,
      storageId: chance.id(),
      ...(blank && { blank }),
    }
    this.#groups = [{ records: [identity], bytes: null }]
    this.#tail = Buffer.alloc(0)
    this.#flips.length = 0
  }

  /** Removes the newer half of the log. The next process must notice it, and start as a new folder. */
  cutBack(): void {
    const mark = { storageId: storageIdOf([...this.records]), bytes: this.#bytes(this.#groups).length }
    const groups = this.#groups.slice(0, Math.ceil(this.#groups.length / 2))
    this.clear(true)
    this.#rest = { groups, mark }
  }

  /** The number of durable records. */
  get records(): Iterable<LogRecord> {
    return this.#groups.flatMap(({ records }) => records)
  }

  get groups(): number {
    return this.#groups.length
  }

  get incarnation(): number {
    return this.#incarnation
  }

  add(records: readonly LogRecord[]): void {
    this.#groups.push({ records, bytes: null })
  }

  /** Replaces all records by these in one write. Identity and starts stay. */
  replace(records: readonly LogRecord[]): void {
    const own = [...this.records].filter(({ type }) => type === 'identity' || type === 'incarnation')
    this.#groups = [{ records: [...own, ...records], bytes: null }]
    this.#flips.length = 0
  }

  flip(): void {
    const { chance } = this.#options
    this.#flips.push({ at: chance.next(), bit: chance.below(8) })
  }

  copy(): Snapshot {
    return { groups: [...this.#groups], incarnation: this.#incarnation }
  }

  restore(snapshot: Snapshot): void {
    this.#groups = [...snapshot.groups]
    this.#incarnation = snapshot.incarnation
    this.#tail = Buffer.alloc(0)
  }

  /** The content as the next process reads it, with the number of its start. @throws DATA_CORRUPT */
  recover(): Recovered<LogRecord> {
    const rest = this.#rest
    this.#rest = null
    if (rest !== null && missingBytes(rest.mark, this.#read(this.#bytes(rest.groups))) === 0)
      this.#groups = [...rest.groups]
    const bytes = Buffer.concat([this.#bytes(this.#groups), this.#tail])
    this.#damage(bytes)
    const { records } = this.#read(bytes)
    const storageId = storageIdOf(records)
    const recovered = records.filter(({ type }) => type !== 'identity' && type !== 'incarnation')
    // From now on the disk has only what was read, so an end that was cut off never returns.
    this.#tail = Buffer.alloc(0)
    const earlier = startsOf(records)
    const start: Start = {
      incarnation: 1 + (earlier.at(-1)?.incarnation ?? this.#incarnation),
      run: this.#options.chance.id(),
    }
    this.#adopt(records)
    this.#incarnation = start.incarnation
    this.add([{ type: 'incarnation', ...start }])
    return { ...start, storageId, earlier, records: recovered, blank: isBlank(records) }
  }

  /** The tail may be a complete group. */
  #adopt(records: readonly LogRecord[]): void {
    const known = this.#groups.reduce((sum, group) => sum + group.records.length, 0)
    if (records.length > known) this.add(records.slice(known))
  }

  /** A write without an end. All of it may be on the disk, a part, or nothing. */
  leave(records: readonly LogRecord[]): void {
    const { chance, tally } = this.#options
    const bytes = encodeGroup(this.#groups.length, encodeRecords(records))
    const fate = chance.below(4)
    if (fate < 2) {
      tally('torn tail')
      this.#tail = torn(bytes, this.#bytes(this.#groups).length + this.#tail.length, chance)
    } else if (fate === 2) {
      this.#tail = bytes
    } else tally('unsynced writes lost')
  }

  #bytes(groups: readonly Group[]): Buffer {
    const parts = groups.map(
      (group, sequence) => (group.bytes ??= encodeGroup(sequence, encodeRecords(group.records))),
    )
    return Buffer.concat([encodeHeader(), ...parts])
  }

  /** @throws DATA_CORRUPT */
  #read(image: Buffer): LogContents {
    const bytes = {
      size: image.length,
      turns: () => false,
      read: (offset: number, length: number) => image.subarray(offset, offset + length),
    }
    const { done, value } = scanLog(bytes, this.#options.peer).next()
    if (done !== true) throw new Error('the log was not read to its end')
    return value
  }

  /** Fixed by the first call, because the disk only grows after that. */
  #damage(bytes: Buffer): void {
    for (const flip of this.#flips) {
      const at = (flip.byte ??= Math.floor(flip.at * (bytes.length - this.#tail.length)))
      bytes[at] = (bytes[at] as number) ^ (1 << flip.bit)
      this.#options.tally('bit flipped')
    }
  }
}

/** A part of the bytes: cut at some point, or with missing sectors. `offset`: where they begin. */
function torn(bytes: Buffer, offset: number, chance: Stream): Buffer {
  const sector = 512
  if (chance.chance(0.5) || bytes.length < 2) return bytes.subarray(0, chance.below(bytes.length))
  const part = Buffer.from(bytes)
  const first = Math.floor(offset / sector)
  const last = Math.floor((offset + bytes.length - 1) / sector)
  const missing = first + chance.below(last - first + 1)
  for (let at = first; at <= last; at++) {
    if (at !== missing && chance.chance(0.5)) continue
    part.fill(0, Math.max(0, at * sector - offset), Math.min(bytes.length, (at + 1) * sector - offset))
  }
  return part
}

function storageIdOf([identity]: readonly LogRecord[]): string {
  return identity?.type === 'identity' ? identity.storageId : ''
}
