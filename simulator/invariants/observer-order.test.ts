import { describe, expect, it } from 'vitest'
import { observerOrder } from './observer-order.ts'
import { batch, campaign, grant, LogStory, release } from './testing/log-story.ts'
import { judge, type Story, type StoryProcess } from './testing/story.ts'
import type { ObservedState } from '../../src/embedded/cluster/wire/messages.ts'

const vacant: ObservedState = { is: 'vacant' }
const led = (token: bigint, id = 'x', metadata = {}): ObservedState => ({ is: 'led', id, token, metadata })

/** In the log: x leads with 3, changes its metadata, releases, and leads again with 7. */
const reported =
  (...states: readonly ObservedState[]) =>
  (story: Story) => {
    const a = story.process('a')
    writeLog(a)
    for (const state of states) a.observes(1, state)
  }

function writeLog(a: StoryProcess): void {
  const log = new LogStory(a)
  const token = log.grants('x')
  log.decides(
    batch('x', 2, { type: 'proclaim', election: 'billing', token, metadata: { v: '2' } }),
    batch('x', 3, release(token)),
    batch('x', 4, campaign()),
    grant('x'),
  )
}

describe('observer-order', () => {
  it('holds for all states, for some of them, and for a repeated state', () => {
    expect(judge(observerOrder, reported(vacant, led(3n), led(3n, 'x', { v: '2' }), vacant, led(7n)))).toBe(5)
    expect(judge(observerOrder, reported(led(3n), led(3n), led(7n)))).toBe(3)
    expect(judge(observerOrder, reported(led(3n), { is: 'unknown', reason: 'cut off' }, vacant))).toBe(2)
  })

  it.each([
    [
      'a token that goes back',
      reported(led(7n), led(3n)),
      /observer 1 of 'billing' at a is told: led by x with 3 .*, at 0/,
    ],
    [
      'metadata that go back',
      reported(led(3n, 'x', { v: '2' }), led(3n)),
      /before: led by x with 3 \{"v":"2"\}/,
    ],
    ['a vacancy that is over', reported(led(7n), vacant), /is told: vacant/],
    ['another leader', reported(led(3n, 'y')), /is told: led by y with 3/],
    ['a leader that nobody granted', reported(led(4n)), /is told: led by x with 4/],
  ])('fails for %s', (_what, emit, message) => {
    expect(() => judge(observerOrder, emit)).toThrow(message)
  })

  it('allows each observer to be at another index of the log', () => {
    const two = (story: Story): void => {
      const a = story.process('a')
      writeLog(a)
      a.observes(1, led(7n))
      a.observes(2, led(3n))
    }
    expect(judge(observerOrder, two)).toBe(2)
  })
})
