import { EventEmitter } from 'node:events'
import type { ServerResponse } from 'node:http'
import { expect, test } from 'vitest'
import { EventStreams } from './event-streams.ts'

/** A client that consumes its events only while the test allows it. */
class Reader extends EventEmitter {
  readonly got: string[] = []
  writableNeedDrain = false

  isEnded = false

  write(text: string): boolean {
    // A real response does the same. Nobody listens for this error, so it would crash the process.
    if (this.isEnded) throw new Error('write after end')
    this.got.push(text)
    return !this.writableNeedDrain
  }

  /** Its connection closes only when everything was read. */
  end(): void {
    this.isEnded = true
  }

  destroy(): void {
    this.emit('close')
  }
}

test('a slow reader gets only the newest state, however many it has missed', () => {
  const streams = new EventStreams({ max: 1, keepAliveMs: 60_000 })
  const reader = new Reader()
  streams.open(reader as unknown as ServerResponse, { at: 0 })
  expect(reader.got.join('')).toBe('retry: 1000\n\nevent: state\nid: 1\ndata: {"at":0}\n\n')
  reader.writableNeedDrain = true
  for (let at = 1; at <= 1000; at++) streams.send({ at })
  expect(reader.got).toHaveLength(2)
  reader.writableNeedDrain = false
  reader.emit('drain')
  expect(reader.got.slice(2)).toEqual(['event: state\nid: 1001\ndata: {"at":1000}\n\n'])
  expect(streams.isFull).toBe(true)
  streams.close()
  expect(streams.count).toBe(0)
})

test('writes nothing after the end, even to clients that have not read yet', () => {
  const streams = new EventStreams({ max: 2, keepAliveMs: 60_000 })
  const reader = new Reader()
  streams.open(reader as unknown as ServerResponse, { at: 0 })
  reader.writableNeedDrain = true
  streams.send({ at: 1 })
  streams.close()
  expect(reader.got.at(-1)).toContain('{"at":1}')
  reader.writableNeedDrain = false
  reader.emit('drain')
  streams.send({ at: 2 })
  expect(reader.got.join('')).not.toContain('{"at":2}')
  expect(streams.isFull).toBe(true)
})
