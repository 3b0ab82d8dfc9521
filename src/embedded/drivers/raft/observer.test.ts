import { expect, it } from 'vitest'
import type { GatewayLinkEvents } from '../../cluster/wire/gateway-link.ts'
import type { HolderMessage } from '../../cluster/wire/messages.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { RaftObserver } from './observer.ts'

function scene(timeoutMs: number | null = null) {
  const clock = manualClock()
  const sent: HolderMessage[] = []
  const reported: string[] = []
  const left: string[] = []
  let gateway!: GatewayLinkEvents
  const observer = new RaftObserver({
    clock,
    timeoutMs,
    connect: (events) => {
      gateway = events
      return {
        host: null,
        beats: false,
        send: (message) => void sent.push(message),
        change: (reason) => void left.push(reason),
        close: () => undefined,
      }
    },
  })
  const observe = (election: string, into: string[]): void => {
    observer.observe(election, {
      led: ({ token }) => into.push(`led ${token}`),
      vacant: () => into.push('vacant'),
      unknown: () => into.push('unknown'),
    })
  }
  observe('job', reported)
  return { clock, observer, observe, gateway, sent, reported, left }
}

const observed = (token: bigint) =>
  ({ type: 'observed', id: 1, state: { is: 'led', id: 'a', token, metadata: {} } }) as const

it('asks again after each change of gateway, and never reports an older leader', () => {
  const { gateway, sent, reported } = scene()
  gateway.up()
  gateway.message(observed(7n))
  gateway.down('connection closed')
  gateway.up()
  gateway.message(observed(5n))
  gateway.message(observed(7n))
  gateway.message(observed(9n))
  expect(sent.map(({ type }) => type)).toEqual(['observe', 'observe'])
  expect(reported).toEqual(['led 7', 'unknown', 'led 7', 'led 9'])
})

it('reports once that the state is unknown when no peer answers, also to later observers', async () => {
  const { gateway, reported, observe } = scene()
  gateway.down('no peer answers')
  gateway.down('no peer answers')
  expect(reported).toEqual(['unknown'])
  const late: string[] = []
  observe('other', late)
  expect(late).toEqual([])
  await Promise.resolve()
  expect(late).toEqual(['unknown'])
  expect(reported).toEqual(['unknown'])
})

it('changes its gateway when that one does not know the state', () => {
  const { gateway, left } = scene()
  gateway.up()
  gateway.message({ type: 'observed', id: 1, state: { is: 'unknown', reason: 'no quorum' } })
  expect(left).toEqual(['no quorum'])
})

it('notices when the only gateway is silent, and when it answers again', () => {
  const { clock, gateway, sent, reported, left, observer } = scene(100)
  gateway.up()
  gateway.message(observed(7n))
  clock.advance(150)
  expect(reported).toEqual(['led 7'])
  clock.advance(100)
  expect(reported).toEqual(['led 7', 'unknown'])
  expect(left).toHaveLength(1)
  sent.length = 0
  gateway.message({ type: 'status', id: 0, status: {} as never })
  expect(sent).toEqual([{ type: 'observe', id: 1, election: 'job' }])
  observer.close()
  expect(clock.pendingTimers()).toBe(0)
})

it('leaves a peer without data, and asks it again once it has a term', () => {
  const { clock, gateway, sent, reported, left } = scene(100)
  const answer = (term: number): void => {
    clock.advance(100)
    gateway.message({ type: 'status', id: 0, status: { peer: 'a', term } as never })
  }
  gateway.up()
  answer(0)
  // Another peer may know the state.
  expect([reported, left.length]).toEqual([[], 1])
  answer(0)
  expect(reported).toEqual(['unknown'])
  expect(left[0]).toContain("peer 'a' has no data")
  answer(1)
  expect(sent.map(({ type }) => type)).toEqual(['observe', 'status', 'status', 'status', 'observe'])
})
