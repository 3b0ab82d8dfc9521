import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { open, type FileHandle } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { segmentFolder } from './segment-folder.ts'
import { decodeSegment, encodeLine, encodeSeal } from './segment-format.ts'
import { segmentedFile } from './segmented-file.ts'
import type { AppendResult, SegmentedFile, SegmentWriter } from './segmented-file.ts'
import { MemorySegments } from '../../test/support/fencing/memory-segments.ts'

let folder: string
let ledger: SegmentedFile
const writers: SegmentWriter[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'mandate-ledger-'))
  ledger = segmentedFile(folder)
})
afterEach(async () => {
  await Promise.all(writers.splice(0).map((writer) => writer.close()))
  rmSync(folder, { recursive: true, force: true })
})

const pathOf = (token: bigint): string => segmentFolder(folder, 'never').pathOf(token)

/** A ledger without size files, so that tests can truncate the last write as a crash would. */
const withoutSizes = (): SegmentedFile => segmentedFile(folder, { sync: 'never' })

async function opened(token: bigint): Promise<SegmentWriter> {
  const result = await ledger.open(token)
  if (result.is !== 'opened') throw new Error(`token ${token} was refused by ${result.by}`)
  writers.push(result.writer)
  return result.writer
}

async function textsOf(from: SegmentedFile): Promise<string[]> {
  return (await from.read()).lines.map(({ number, token, text }) => `${number}:${token}:${text}`)
}

describe('a ledger of segments', () => {
  it('is empty before the first write', async () => {
    expect(await ledger.read()).toEqual({ lines: [], settled: true, ignored: 0 })
  })

  it('refuses a missing folder', async () => {
    rmSync(folder, { recursive: true })
    const missing = { code: 'INVALID_OPTIONS', message: expect.stringContaining(`${folder} does not exist`) }
    await expect(ledger.open(1n)).rejects.toMatchObject(missing)
    await expect(ledger.read()).rejects.toMatchObject(missing)
    writeFileSync(folder, '')
    const noFolder = { code: 'INVALID_OPTIONS', message: expect.stringContaining('is not a folder') }
    await expect(ledger.open(1n)).rejects.toMatchObject(noFolder)
  })

  it('continues the line numbers of the sealed segment', async () => {
    const first = await opened(3n)
    await first.append('one')
    await first.append('two')
    const second = await opened(7n)
    expect(await second.append('three')).toEqual({ is: 'appended', number: 3 })
    expect(await textsOf(ledger)).toEqual(['1:3:one', '2:3:two', '3:7:three'])
  })

  it('appends in the order of the calls, without waiting for each', async () => {
    const writer = await opened(1n)
    const results = await Promise.all(['a', 'b', 'c'].map((text) => writer.append(text)))
    expect(results).toEqual([1, 2, 3].map((number) => ({ is: 'appended', number })))
    expect(await textsOf(ledger)).toEqual(['1:1:a', '2:1:b', '3:1:c'])
  })

  it('refuses a writer whose segment was sealed, and does not write its line', async () => {
    const stale = await opened(3n)
    await stale.append('one')
    const before = readFileSync(pathOf(3n))
    await opened(7n)
    expect(await stale.append('late')).toEqual({ is: 'refused', by: 7n })
    expect(readFileSync(pathOf(3n))).toEqual(before)
  })

  it('ignores lines that an old leader wrote without seeing the seal', async () => {
    const stale = await opened(3n)
    await stale.append('one')
    const line = readFileSync(pathOf(3n)).subarray(-'cccccccc 1 one\n'.length)
    await opened(7n)
    appendFileSync(pathOf(3n), line)
    expect(await ledger.read()).toMatchObject({ lines: [{ number: 1, text: 'one' }], ignored: 1 })
    const next = await opened(9n)
    expect(await next.append('two')).toEqual({ is: 'appended', number: 2 })
  })

  it('refuses a token below one that was opened, and the same token twice', async () => {
    await opened(7n)
    expect(await ledger.open('3')).toEqual({ is: 'refused', by: 7n })
    expect(await ledger.open(7n)).toEqual({ is: 'refused', by: 7n })
  })

  it('compares tokens as numbers, even above 2^53', async () => {
    const first = await opened(2n ** 64n)
    await first.append('one')
    const second = await opened(2n ** 64n + 1n)
    expect(await second.append('two')).toEqual({ is: 'appended', number: 2 })
    expect((await ledger.open(9n)).is).toBe('refused')
  })

  it('drops a line that was cut off at any point', async () => {
    const writer = await opened(3n)
    await writer.append('one')
    const whole = readFileSync(pathOf(3n)).length
    const size = readFileSync(`${pathOf(3n)}.size`)
    // Other users who may read the segment need the size file too.
    expect(statSync(`${pathOf(3n)}.size`).mode).toBe(statSync(pathOf(3n)).mode)
    await writer.append('two')
    const both = readFileSync(pathOf(3n))
    // The size file has this content until the second line is durable.
    writeFileSync(`${pathOf(3n)}.size`, size)
    for (let length = both.length - 1; length >= whole; length--) {
      truncateSync(pathOf(3n), length)
      expect(await textsOf(ledger)).toEqual(['1:3:one'])
    }
    const next = await opened(4n)
    expect(await next.append('again')).toEqual({ is: 'appended', number: 2 })
  })

  it('ignores a leader that died while it wrote its seal', async () => {
    ledger = withoutSizes()
    const first = await opened(3n)
    await first.append('one')
    await opened(5n)
    const seal = readFileSync(pathOf(5n))
    for (let length = 0; length < seal.length; length++) {
      writeFileSync(pathOf(5n), seal.subarray(0, length))
      expect(await ledger.read()).toMatchObject({ lines: [{ number: 1 }], settled: false })
    }
    const next = await opened(6n)
    expect(await next.append('two')).toEqual({ is: 'appended', number: 2 })
    expect(await ledger.read()).toMatchObject({ settled: true, ignored: 0 })
  })

  it('reports a damaged line, and names the file', async () => {
    const first = await opened(3n)
    await first.append('one')
    await opened(5n)
    const bytes = readFileSync(pathOf(3n))
    bytes[bytes.length - 2]! ^= 1
    writeFileSync(pathOf(3n), bytes)
    await expect(ledger.read()).rejects.toMatchObject({
      code: 'DATA_CORRUPT',
      details: { file: pathOf(3n) },
    })
  })

  it.each<[string, (path: string, older: Buffer) => void]>([
    ['was emptied', (path) => truncateSync(path, 0)],
    ['was cut in its seal', (path) => truncateSync(path, 20)],
    ['was cut in its last line', (path) => truncateSync(path, readFileSync(path).length - 3)],
    ['was replaced by an older copy', (path, older) => writeFileSync(path, older)],
    ['reads as zeros', (path) => writeFileSync(path, readFileSync(path).fill(0))],
    ['is missing', (path) => rmSync(path)],
  ])('detects that the newest segment %s, and refuses new leaders', async (_, damage) => {
    await (await opened(3n)).append('one')
    const writer = await opened(4n)
    await writer.append('two')
    const older = readFileSync(pathOf(4n))
    await writer.append('three')
    damage(pathOf(4n), older)
    const refusal = { code: 'DATA_CORRUPT', details: { file: pathOf(4n) } }
    await expect(ledger.read()).rejects.toMatchObject(refusal)
    await expect(ledger.open(5n)).rejects.toMatchObject(refusal)
  })

  it('detects that a sealed segment is missing', async () => {
    await (await opened(3n)).append('one')
    await opened(4n)
    rmSync(pathOf(3n))
    await expect(ledger.read()).rejects.toMatchObject({ code: 'DATA_CORRUPT', details: { file: pathOf(3n) } })
  })

  it('detects a flipped bit in any byte of the newest segment, and refuses new leaders', async () => {
    const before = await opened(3n)
    await before.append('one')
    const writer = await opened(4n)
    for (const text of ['two', 'three', '']) await writer.append(text)
    const whole = readFileSync(pathOf(4n))
    const all = await textsOf(ledger)
    for (let bit = 0; bit < whole.length * 8; bit += 7) {
      const bytes = Buffer.from(whole)
      bytes[bit >> 3]! ^= 1 << (bit & 7)
      writeFileSync(pathOf(4n), bytes)
      const reported = await textsOf(ledger).catch((error: unknown) => error)
      // The space after a checksum has no meaning, so a changed one is harmless.
      if (Array.isArray(reported)) expect(reported, `bit ${bit}`).toEqual(all)
      else
        expect(reported, `bit ${bit}`).toMatchObject({ code: 'DATA_CORRUPT', details: { file: pathOf(4n) } })
    }
    await expect(ledger.open(5n)).rejects.toMatchObject({ code: 'DATA_CORRUPT' })
    writeFileSync(pathOf(4n), whole)
    const next = await opened(6n)
    expect(await next.append('five')).toEqual({ is: 'appended', number: 5 })
  })

  it('treats a missing block at the end as an interrupted write, but one before a complete line as damage', async () => {
    ledger = withoutSizes()
    const writer = await opened(3n)
    await writer.append('one')
    const from = readFileSync(pathOf(3n)).length
    await writer.append('x'.repeat(2000))
    const hole = readFileSync(pathOf(3n)).fill(0, 512, 1024)
    expect(from).toBeLessThan(512)
    writeFileSync(pathOf(3n), hole)
    expect(await textsOf(ledger)).toEqual(['1:3:one'])
    await writer.append('three')
    await expect(ledger.read()).rejects.toMatchObject({
      details: { offset: from, reason: 'line 2 is broken, and line 3 behind it is whole' },
    })
  })

  it('may contain lines that quote a ledger, even if the last of them was cut off', async () => {
    ledger = withoutSizes()
    const writer = await opened(3n)
    await writer.append('one')
    const [, line = ''] = readFileSync(pathOf(3n), 'utf8').split('\n')
    await writer.append(`quotes ${line}`)
    const both = readFileSync(pathOf(3n))
    expect((await ledger.read()).lines).toHaveLength(2)
    writeFileSync(pathOf(3n), both.subarray(0, -3))
    expect((await ledger.read()).lines).toHaveLength(1)
  })

  it('refuses a segment whose seal has another format or token', async () => {
    const writer = await opened(3n)
    await writer.append('one')
    for (const seal of ['null', '{}', '{"format":"mandate-segment-2"}']) {
      const sum = crc32(seal).toString(16).padStart(8, '0')
      writeFileSync(pathOf(5n), `${sum} ${seal}\n`)
      await expect(ledger.read()).rejects.toMatchObject({ code: 'DATA_CORRUPT' })
    }
    copyFileSync(pathOf(3n), pathOf(5n))
    await expect(ledger.read()).rejects.toMatchObject({ code: 'DATA_CORRUPT' })
  })

  it('ignores other files in the folder', async () => {
    writeFileSync(join(folder, '99.segment'), 'not padded')
    writeFileSync(join(folder, 'notes.txt'), 'nothing of ours')
    const writer = await opened(3n)
    expect((await writer.append('one')).is).toBe('appended')
  })

  it('refuses all later appends after a failed write', async () => {
    const segments = new MemorySegments()
    const result = await segmentedFile('memory', { segments }).open(1n)
    if (result.is !== 'opened') throw new Error('refused')
    segments.failWrites = true
    await expect(result.writer.append('one')).rejects.toThrow('no space')
    segments.failWrites = false
    await expect(result.writer.append('other')).rejects.toThrow(
      /an earlier write failed \(.*no space.+resign/,
    )
  })

  it.each([
    ['a line break', 'two\nlines'],
    ['too many bytes', 'x'.repeat(65_537)],
  ])('refuses a text with %s', async (_, text) => {
    const writer = await opened(1n)
    await expect(writer.append(text)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
  })

  it('refuses an invalid token', async () => {
    await expect(ledger.open(0n)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await expect(ledger.open(5 as never)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
  })

  it('refuses appends after close, and limits how many may wait', async () => {
    ledger = segmentedFile(folder, { sync: 'never' })
    const writer = await opened(1n)
    const appends = Array.from({ length: 1024 }, () => writer.append('x'))
    await expect(writer.append('one too many')).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' })
    await Promise.all(appends)
    await writer.close()
    await expect(writer.append('late')).rejects.toMatchObject({ code: 'CLOSED' })
  })
})

/** Pauses before the `count`th operation of this kind, until `resume` is called. */
function pausedBefore(segments: MemorySegments, effect: string, count: number) {
  let resume = (): void => undefined
  let reached = (): void => undefined
  const resumed = new Promise<void>((resolve) => (resume = resolve))
  const paused = new Promise<void>((resolve) => (reached = resolve))
  segments.before = (next) => {
    if (next !== effect || --count !== 0) return
    reached()
    return resumed
  }
  return { paused, resume: () => resume() }
}

describe('races between leaders', () => {
  const segments = () => {
    const mine = new MemorySegments()
    const others = mine.atRest()
    return {
      mine,
      stale: segmentedFile('', { segments: mine }),
      other: segmentedFile('', { segments: others }),
    }
  }

  it('a line that was written after the seal is refused', async () => {
    const { mine, stale, other } = segments()
    const first = await stale.open(1n)
    if (first.is !== 'opened') throw new Error('refused')
    const pause = pausedBefore(mine, 'write', 1)
    const writing = first.writer.append('late')
    await pause.paused
    const second = await other.open(2n)
    pause.resume()
    expect(await writing).toEqual({ is: 'refused', by: 2n })
    if (second.is !== 'opened') throw new Error('refused')
    expect(await second.writer.append('next')).toEqual({ is: 'appended', number: 1 })
    expect(await other.read()).toMatchObject({ lines: [{ text: 'next' }], ignored: 1 })
  })

  it('a line is confirmed if the seal counts it, even if its writer was paused after the write', async () => {
    const { mine, stale, other } = segments()
    const first = await stale.open(1n)
    if (first.is !== 'opened') throw new Error('refused')
    const pause = pausedBefore(mine, 'tokens', 2)
    const writing = first.writer.append('in time')
    await pause.paused
    await other.open(2n)
    pause.resume()
    expect(await writing).toEqual({ is: 'appended', number: 1 })
    expect(await other.read()).toMatchObject({ lines: [{ text: 'in time' }], ignored: 0 })
  })

  it('the result is unknown while the next leader writes its seal', async () => {
    const { mine, stale, other } = segments()
    const first = await stale.open(1n)
    if (first.is !== 'opened') throw new Error('refused')
    const writer = pausedBefore(mine, 'write', 1)
    const writing = first.writer.append('in doubt')
    await writer.paused
    const measuring = mine.atRest()
    const leader = pausedBefore(measuring, 'read', 1)
    const opening = segmentedFile('', { segments: measuring }).open(2n)
    await leader.paused
    writer.resume()
    expect(await writing).toEqual({ is: 'unknown', by: 2n })
    expect(await other.read()).toMatchObject({ settled: false })
    leader.resume()
    await opening
    expect(await other.read()).toMatchObject({ settled: true, lines: [{ text: 'in doubt' }] })
  })

  it('a leader that was overtaken while it wrote its seal is refused', async () => {
    const { mine, stale, other } = segments()
    const pause = pausedBefore(mine, 'write', 1)
    const opening = stale.open(1n)
    await pause.paused
    expect(await other.open(2n)).toMatchObject({ is: 'opened' })
    pause.resume()
    expect(await opening).toEqual({ is: 'refused', by: 2n })
  })
})

/** A leader in the random histories. It opens the ledger, appends, and may be killed before any operation. */
interface Actor {
  readonly token: bigint
  readonly lines: number
  /** Roughly how many operations of other leaders come before it starts. */
  readonly delay: number
  /** How many operations it performs before it is killed. */
  readonly lives: number
}

interface History {
  readonly confirmed: string[]
  readonly refused: string[]
}

/** Keeps writing after a refusal, as an incorrect program would. */
async function act(actor: Actor, segments: MemorySegments, history: History): Promise<void> {
  for (let effect = 0; effect < actor.delay; effect++) await segments.tokens()
  const result = await segmentedFile('memory', { segments: segments.usedBy(actor.lives) }).open(actor.token)
  if (result.is !== 'opened') return
  for (let count = 0; count < actor.lines; count++) {
    const text = `${actor.token}/${count}`
    note(await result.writer.append(text), actor.token, text, history)
  }
}

function note(result: AppendResult, token: bigint, text: string, history: History): void {
  if (result.is === 'appended') history.confirmed.push(`${result.number}:${token}:${text}`)
  if (result.is === 'refused') history.refused.push(text)
}

const actors = fc
  .uniqueArray(
    fc.record({
      token: fc.bigInt(1n, 9n),
      lines: fc.integer({ min: 1, max: 5 }),
      delay: fc.integer({ min: 0, max: 16 }),
      lives: fc.oneof(fc.constant(Number.POSITIVE_INFINITY), fc.integer({ min: 1, max: 14 })),
    }),
    { minLength: 2, maxLength: 4, selector: ({ token }) => token },
  )
  .map((list): readonly Actor[] => list)

describe('with any interleaving of operations, and leaders that are killed at any point', () => {
  it('the ledger has every confirmed line, no refused one, and no gap in the numbers', async () => {
    await fc.assert(
      fc.property(fc.scheduler(), actors, async (scheduler, cast) => {
        const segments = new MemorySegments(scheduler)
        const history: History = { confirmed: [], refused: [] }
        const snapshots: string[][] = []
        const reader = segmentedFile('memory', { segments: segments.usedBy(Number.POSITIVE_INFINITY) })
        const read = async (): Promise<void> => {
          const confirmed = [...history.confirmed]
          const { lines, settled } = await reader.read()
          const seen = lines.map(({ number, token, text }) => `${number}:${token}:${text}`)
          expect(seen).toEqual(expect.arrayContaining(confirmed))
          if (settled) snapshots.push(seen)
        }
        for (const actor of cast) void act(actor, segments, history)
        const reading = read().then(read)
        await scheduler.waitIdle()
        await reading
        // The last leader decides by its seal which lines count.
        const after = segmentedFile('memory', { segments: segments.atRest() })
        expect(await after.open(10n)).toMatchObject({ is: 'opened' })
        const { lines, settled } = await after.read()
        const texts = lines.map(({ number, token, text }) => `${number}:${token}:${text}`)
        expect(settled).toBe(true)
        expect(lines.map(({ number }) => number)).toEqual(lines.map((_, index) => index + 1))
        expect(texts).toEqual(expect.arrayContaining(history.confirmed))
        for (const text of history.refused) expect(lines.map((line) => line.text)).not.toContain(text)
        for (const seen of snapshots) expect(texts.slice(0, seen.length)).toEqual(seen)
        expect(lines.map(({ token }) => token)).toEqual(lines.map(({ token }) => token).toSorted(ascending))
      }),
      { numRuns: 400, plugins: [fc.interruptAfterTimeLimit(1500)] },
    )
  })
})

function ascending(a: bigint, b: bigint): number {
  return a < b ? -1 : Number(a > b)
}

it.each(['deleted', 'replaced', 'cut'])('confirms no line after its segment was %s', async (how) => {
  const writer = await opened(1n)
  await writer.append('one')
  const content = readFileSync(pathOf(1n))
  if (how === 'cut') truncateSync(pathOf(1n), content.length - 1)
  else rmSync(pathOf(1n))
  if (how === 'replaced') writeFileSync(pathOf(1n), content)
  for (const text of ['two', 'three'])
    await expect(writer.append(text)).rejects.toMatchObject({
      code: 'DATA_CORRUPT',
      details: { reason: expect.stringContaining(how) },
    })
})

it.each([true, 'always'])('refuses sync: %s, which would mean never', (sync) => {
  expect(() => segmentedFile('.', { sync: sync as never })).toThrow("expected 'every-write' or 'never'")
})

it('yields to the event loop while it decodes a long segment', async () => {
  const lines = Array.from({ length: 100 }, (_, index) => encodeLine(index + 1, 'x'.repeat(10_000)))
  const bytes = Buffer.concat([encodeSeal({ token: 1n, follows: null, linesBefore: 0 }), ...lines])
  let hasTurned = false
  setImmediate(() => (hasTurned = true))
  expect([(await decodeSegment(bytes, 1n))?.lines.length, hasTurned]).toEqual([100, true])
})

describe('a leader on a failing disk', () => {
  /** Makes the flushes of this file or directory fail. */
  async function failFlushes(path: string): Promise<void> {
    const handle = await open(path)
    const { ino } = await handle.stat()
    await handle.close()
    for (const method of ['sync', 'datasync'] as const) {
      const flush = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, method)
      onTestFinished(() => flush.mockRestore())
      flush.mockImplementation(async function (this: FileHandle) {
        if ((await this.stat()).ino === ino) throw new Error('I/O error')
      })
    }
  }

  it('gets no confirmation if a line cannot be flushed', async () => {
    const writer = await opened(3n)
    await failFlushes(pathOf(3n))
    await expect(writer.append('one')).rejects.toThrow('I/O error')
  })

  it("must flush its predecessor's lines before it seals them", async () => {
    await opened(3n)
    await failFlushes(pathOf(3n))
    await expect(opened(7n)).rejects.toThrow('I/O error')
  })

  it('must flush the name of its segment, which keeps older tokens out', async () => {
    await failFlushes(folder)
    await expect(opened(3n)).rejects.toThrow('I/O error')
  })
})
