import { describe, expect, it } from 'vitest'
import type { LossReason } from '../../src/contract/backend.ts'
import { leadersStay } from './leaders-stay.ts'
import { judge, type Story } from './testing/story.ts'

/** a of the core leads, and loses that leadership so long after the heal. */
function losesAfter(ms: number, reason: LossReason) {
  return (story: Story): void => {
    const a = story.process('a')
    story.heals(['a', 'b', 'c'])
    const leadership = a.isElected(7n)
    story.passes(ms)
    leadership.ends(reason)
  }
}

const options = { protocol: 'bully' } as const

describe('leaders-stay', () => {
  it('holds if a leader gives up by itself, or loses soon after the heal', () => {
    expect(judge(leadersStay, losesAfter(60_000, 'resigned'), options)).toBe(1)
    expect(judge(leadersStay, losesAfter(100, 'expired'), options)).toBe(0)
  })

  it('fails if a lease expires, or another leader replaces it, in a core that has been whole for long', () => {
    for (const reason of ['expired', 'superseded'] as const)
      expect(() => judge(leadersStay, losesAfter(60_000, reason), options)).toThrow(
        new RegExp(`loses 'billing' at 60000: ${reason}`),
      )
  })

  it('requires nothing of leaders outside of the core', () => {
    const story = (story: Story): void => {
      const d = story.process('d')
      story.heals(['a', 'b', 'c'])
      const leadership = d.isElected(7n)
      story.passes(60_000)
      leadership.ends('expired')
    }
    expect(judge(leadersStay, story, options)).toBe(0)
  })
})
