import { expect, test } from 'vitest'
import { readRecording, type Recording } from '../../simulator/history/recording.ts'
import { RecordedRun } from './recorded-run.ts'

const vote = { kind: 'raft', message: { type: 'vote', term: 2 } }
const recording: Recording = {
  recording: 1,
  protocol: 'raft',
  seed: '7',
  fromMs: 1000,
  finding: { claim: 'exclusivity', message: 'two lead', atMs: 6000 },
  actions: [{ atMs: 3000, actor: 'n1', text: 'pause' }],
  processes: ['n1', 'n2'],
  leaderships: [
    { process: 0, token: '5', fromMs: 1000, toMs: 6000 },
    { process: 1, token: '9', fromMs: 5000, toMs: 6000 },
  ],
  lives: [{ process: 0, is: 'paused', fromMs: 3000, toMs: 5500 }],
  cuts: [{ link: [0, 1], fromMs: 2000, toMs: 2500 }],
  letters: [vote],
  messages: [
    [4500, 10, 1, 0, 0],
    [4500, null, 1, 0, 0],
  ],
}

test('a recording shows roles, leases, messages and cuts of each moment', () => {
  const run = new RecordedRun(readRecording(JSON.stringify(recording)))
  run.goTo(4505)
  expect(run.peers()).toMatchObject([
    { id: 'n1', life: 'paused', lease: { token: 'token 5' } },
    { id: 'n2', life: 'running', role: 'candidate', round: 'term 2', lease: null },
  ])
  expect(run.messages()).toMatchObject([
    { from: 1, to: 0, way: 0.5, tone: 'question', isLost: false },
    { from: 1, to: 0, isLost: true },
  ])
  expect(run.cuts()).toEqual([])
  run.goTo(2200)
  expect(run.cuts()).toEqual([[0, 1]])
  run.goTo(9000)
  expect(run.nowMs).toBe(6000)
  expect(run.peers().map(({ lease }) => lease?.token)).toEqual(['token 5', 'token 9'])
})

test.each([5999.96, 6000.04])('a recording ends on the picture of its violation at %f ms', (atMs) => {
  const run = new RecordedRun({
    ...recording,
    finding: { ...recording.finding, atMs },
    processes: ['n1', 'n2', 'n3'],
    leaderships: [recording.leaderships[0]!, { process: 1, token: '9', fromMs: 6000, toMs: 6000 }],
    lives: [{ process: 2, is: 'dead', fromMs: 3000, toMs: 6000 }],
    cuts: [{ link: [0, 1], fromMs: 2000, toMs: 6000 }],
  })
  run.play(true)
  while (run.isPlaying) run.tick(50)
  expect(run.peers().map(({ lease, life }) => lease?.token ?? life)).toEqual(['token 5', 'token 9', 'dead'])
  expect(run.cuts()).toEqual([[0, 1]])
})

test.each(['', 'null', '{}', '{"recording":2}'])('a file with %j is not a recording', (text) => {
  expect(() => readRecording(text)).toThrow('it is not a recording')
})
