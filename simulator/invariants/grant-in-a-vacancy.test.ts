import { describe, expect, it } from 'vitest'
import { grantInAVacancy } from './grant-in-a-vacancy.ts'
import { batch, campaign, grant, LogStory, open, release } from './testing/log-story.ts'
import { judge, type Story } from './testing/story.ts'

const log = (emit: (log: LogStory) => void) => (story: Story) => emit(new LogStory(story.process('a')))

describe('grant-in-a-vacancy', () => {
  it('holds for a grant after the release', () => {
    const inOrder = log((story) => {
      const token = story.grants('x')
      story.decides(open('y'), batch('y', 1, campaign()), batch('x', 2, release(token)), grant('y'))
    })
    expect(judge(grantInAVacancy, inOrder)).toBe(2)
  })

  it('fails for a grant of an election with a leader', () => {
    const held = log((story) => {
      story.grants('x')
      story.decides(open('y'), batch('y', 1, campaign()), grant('y'))
    })
    expect(() => judge(grantInAVacancy, held)).toThrow(
      /entry 6 grants 'billing' to y, but x holds it with 3; known at 0/,
    )
  })

  const left = { type: 'leave', election: 'billing' } as const
  it.each([
    ['never campaigned', [open('y')]],
    [
      'left, although its first batch is repeated',
      [open('y'), batch('y', 1, campaign()), batch('y', 2, left), batch('y', 1, campaign())],
    ],
    ['was superseded', [open('worker', 'y'), batch('y', 1, campaign()), open('worker', 'z')]],
  ])('fails for a grant to a session that %s', (_, commands) => {
    const granted = log((story) => story.decides(...commands, grant('y')))
    expect(() => judge(grantInAVacancy, granted)).toThrow(/grants 'billing' to y, but y does not wait/)
  })
})
