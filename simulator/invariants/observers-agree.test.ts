import { describe, expect, it } from 'vitest'
import { observersAgree } from './observers-agree.ts'
import { LogStory } from './testing/log-story.ts'
import { judge, type Story } from './testing/story.ts'
import type { ObservedState } from '../../src/embedded/cluster/wire/messages.ts'

const led = (token: bigint): ObservedState => ({ is: 'led', id: 'x', token, metadata: {} })

/** x leads with 3 in a whole core. The observer of a gets `state`, and a minute passes. */
const reported =
  (state: ObservedState, after: (story: Story) => void = () => undefined) =>
  (story: Story): void => {
    const a = story.process('a')
    story.heals(['a'])
    a.leads(1)
    new LogStory(a).grants('x')
    a.observes(1, state)
    story.passes(60_000)
    after(story)
  }

describe('observers-agree', () => {
  it('holds for an observer with the present state', () => {
    expect(judge(observersAgree, reported(led(3n)))).toBe(1)
  })

  it.each([
    [
      'that the election is vacant',
      { is: 'vacant' },
      /'billing' is held by x with 3 for 60000 ms at 60000; observer 1/,
    ],
    ['in an older leader', led(2n), /sees: led by x with 2/],
    ['nothing', { is: 'unknown', reason: 'cut off' }, /sees: unknown/],
  ] satisfies [string, ObservedState, RegExp][])('fails for one that sees %s', (_what, state, message) => {
    expect(() => judge(observersAgree, reported(state))).toThrow(message)
  })

  it('requires nothing of one that stopped observing', () => {
    const gone = (story: Story): void => story.process('a').happens({ type: 'unobserved', observer: 1 })
    expect(judge(observersAgree, reported({ is: 'vacant' }, gone))).toBe(0)
  })

  it('requires nothing if the Raft leader is outside of the core, because some members may not reach it', () => {
    const away = (story: Story): void => story.process('b').leads(2)
    expect(judge(observersAgree, reported({ is: 'vacant' }, away))).toBe(0)
  })
})
