import { expect, test } from 'vitest'
import { Player } from '../run/player.ts'
import { stories } from './stories.ts'

const reported = stories.map((story) => ({ name: story.title, story }))

test.each(reported)(
  '$name: the cores match the text of each step, and there is time to read it',
  ({ story }) => {
    const { chapter, lanes } = new Player(story.scenario(), story.fromMs, story)
    const reached = story.steps[(chapter?.begins.length ?? 0) - 1]?.text ?? 'the end'
    expect(chapter?.isWhole, `it stops at: ${reached}`).toBe(true)
    expect(lanes.flatMap(({ run }) => run.failure ?? [])).toEqual([])
    expect(story.steps.filter(({ question }) => question !== undefined)).toHaveLength(1)
    expect(chapter?.lastsMs).toBeGreaterThan(15_000)
    expect(chapter?.lastsMs).toBeLessThan(75_000)
  },
)

test('a player stops at the question, and goes on after the answer', () => {
  const [story] = stories
  if (story === undefined) throw new Error('there is no story')
  const player = new Player(story.scenario(), story.fromMs, story)
  player.play(true)
  for (let frame = 0; player.isPlaying && frame < 10_000; frame++) player.tick(16)
  player.tick(16)
  const asked = player.chapter?.questionAt(player.nowMs)
  expect(asked).toBe(story.steps[1]?.question)
  player.answer(0)
  for (let frame = 0; player.isPlaying && frame < 10_000; frame++) player.tick(16)
  expect(player.nowMs).toBe(player.chapter?.begins.at(-1))
})

test('a link to a moment after the question does not ask it again', () => {
  const story = stories[0]!
  const questionAt = (ms: number) => new Player(story.scenario(), ms, story).chapter!.questionAt(ms)
  const askedAt = new Player(story.scenario(), story.fromMs, story).chapter!.stopAfter(story.fromMs)
  expect([questionAt(askedAt), questionAt(askedAt + 1)]).toEqual([story.steps[1]!.question, null])
})

test('the bully story ends with the leaders that it names', () => {
  const story = stories.find(({ id }) => id === 'bully')!
  const player = new Player(story.scenario(), story.fromMs, story)
  player.goTo(player.chapter!.begins.at(-1)!)
  const leaders = player.lanes.map(({ run }) => run.leading().map(({ peer }) => run.peers()[peer]!.id))
  expect(leaders).toEqual([['p3'], ['p5']])
  expect(player.lanes[0]!.history.marks).toEqual([])
})

test('the story of the slow clock ends with the one taken and the one refused write that it names', () => {
  const story = stories.find(({ id }) => id === 'drift')!
  const { lanes } = new Player(story.scenario(), story.fromMs, story)
  expect(lanes[0]!.history.marks.map(({ kind }) => kind)).toEqual(['unnoticed', 'refused'])
})

test.each(reported)('$name: going to the start leads to the beginning of the story', ({ story }) => {
  const player = new Player(story.scenario(), story.fromMs + 500, story)
  player.seek(0)
  expect(player.nowMs).toBe(Math.max(20, story.fromMs))
})

test('playing on at a question shows its explanation', () => {
  const story = stories[0]!
  const player = new Player(story.scenario(), story.fromMs, story)
  player.seek(player.chapter!.stopAfter(story.fromMs))
  expect(player.chapter!.questionAt(player.nowMs)).not.toBeNull()
  player.play()
  expect(player.chapter!.questionAt(player.nowMs)).toBeNull()
})

test('a setting that is changed after going back keeps the part of the story that was seen', () => {
  const story = stories.find(({ id }) => id === 'paused-leader')!
  const player = new Player(story.scenario(), 5000, story)
  player.seek(3000)
  player.configure((scenario) => ({ ...scenario, isGuarded: false }))
  player.goTo(5000)
  expect(player.lanes[0]!.run.lives()).not.toContain('paused')
})
