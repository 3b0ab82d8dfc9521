import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { MemoField } from './fields.ts'
import { durableFile } from '../log/durable-file.ts'
import { Memos } from './memos.ts'
import type { PeerStatus } from './messages.ts'

const newest = { token: 2n, number: 1, text: 'ticks' }

const status = { peer: 'a', peers: [{ id: 'a', problem: null }] } as unknown as PeerStatus

function peer(path: string) {
  const failures: string[] = []
  const memos = new Memos(durableFile(path), {
    report: ({ during }) => failures.push(during),
    enqueue: (task) => task(),
  })
  const ask = (memo?: MemoField) =>
    new Promise((resolve) =>
      memos.answer(
        { send: (answer) => resolve(answer.memo) },
        { type: 'status', id: 1, election: 'jobs', ...(memo && { memo }) },
        status,
      ),
    )
  const problem = () =>
    new Promise((resolve) =>
      memos.answer(
        { send: (answer) => resolve(answer.status.peers[0]?.problem) },
        { type: 'status', id: 1, election: null },
        status,
      ),
    )
  return { ask, failures, problem }
}

function place(): string {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-memos-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'memos')
}

it('a peer remembers the newest version after a restart', async () => {
  const path = place()
  const before = peer(path)
  expect(await before.ask({ newest })).toEqual({ newest })
  expect(await before.ask({ newest: { token: 1n, number: 9, text: 'late' } })).toEqual({ newest })
  expect(await before.ask()).toBe(undefined)
  expect(await peer(path).ask({})).toEqual({ newest })
})

it.each([
  ['}]', ''],
  ['"2"', '"3"'],
])('a peer reports a file in which %s became %s, and learns from the others', async (sound, damaged) => {
  const path = place()
  await peer(path).ask({ newest })
  writeFileSync(path, readFileSync(path, 'utf8').replace(sound, damaged))
  const { ask, failures } = peer(path)
  expect(failures).toEqual(['reading the memos of elections'])
  expect(await ask({})).toEqual({})
  expect(await ask({ newest })).toEqual({ newest })
})

it('a peer that cannot write does not answer, and its status says so until it can', async () => {
  const folder = place()
  const { ask, failures, problem } = peer(join(folder, 'missing'))
  void ask({ newest })
  void ask({ newest })
  await expect.poll(() => failures).toEqual(['writing the memos of elections'])
  expect(await problem()).toContain("cannot write the file 'memos'")
  mkdirSync(folder)
  await expect.poll(problem, { timeout: 30_000 }).toBeNull()
})

/** A peer whose writes end when the test says so. */
function peerWithSlowDisk() {
  const [answered, writes] = [[] as string[], [] as (() => void)[]]
  const file = { read: () => undefined, write: () => new Promise<void>((done) => writes.push(done)) }
  const memos = new Memos(file, {
    report: () => undefined,
    enqueue: (task) => task(),
  })
  const give = (election: string): void =>
    memos.answer(
      { send: () => answered.push(election) },
      { type: 'status', id: 1, election, memo: { newest } },
      status,
    )
  return { give, answered, writes }
}

it('memos that arrive during a write share the next one, and are answered after it', async () => {
  const { give, answered, writes } = peerWithSlowDisk()
  for (const name of ['a', 'b', 'c']) {
    give(name)
    await new Promise(setImmediate)
  }
  writes[0]?.()
  await new Promise(setImmediate)
  expect(answered).toEqual(['a'])
  writes[1]?.()
  await new Promise(setImmediate)
  expect(answered).toEqual(['a', 'b', 'c'])
  expect(writes).toHaveLength(2)
})
