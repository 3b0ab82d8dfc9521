import { expect, it } from 'vitest'
import type { GatewayLinkEvents } from '../../cluster/wire/gateway-link.ts'
import type { StatusQuery } from '../../cluster/wire/memos.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { PeerStatusRequests } from './peer-status-requests.ts'
import type { Problem } from '../../../errors/kinds.ts'

const refused: Problem = { kind: 'unreachable', reason: 'connection refused' }

function stage() {
  const clock = manualClock()
  const link = { sent: [] as StatusQuery[], isClosed: false }
  let peer!: GatewayLinkEvents<{ readonly type: string; readonly id: number }>
  let unreachable!: (problem: Problem) => void
  const requests = new PeerStatusRequests(
    (reported) => (events) => {
      ;[unreachable, peer] = [reported, events]
      const send = (message: StatusQuery): void => void link.sent.push(message)
      return { host: null, beats: false, send, change: () => undefined, close: () => (link.isClosed = true) }
    },
    clock,
  )
  const ask = (election: string) =>
    requests.ask({ election, memo: {}, signal: undefined, timeoutMs: 1000, connectedMs: undefined })
  return { clock, link, peer, unreachable, requests, ask }
}

it('requests that overlap share a link, which closes after the last answer', async () => {
  const { clock, link, peer, requests, ask } = stage()
  const jobs = ask('jobs')
  peer.up()
  const mails = ask('mails')
  expect(link.sent).toMatchObject([
    { id: 1, election: 'jobs' },
    { id: 2, election: 'mails' },
  ])
  peer.message({ type: 'status', id: 2 })
  expect([await mails, link.isClosed]).toEqual([{ type: 'status', id: 2 }, false])
  peer.message({ type: 'status', id: 1 })
  expect([await jobs, link.isClosed]).toEqual([{ type: 'status', id: 1 }, true])
  expect([requests.hasCapacity, clock.pendingTimers()]).toEqual([false, 0])
})

it('a link that left a request unanswered takes no new one, because it may be dead', async () => {
  const { clock, peer, requests, ask } = stage()
  const first = ask('jobs')
  peer.up()
  await clock.advanceAsync(500)
  void ask('mails')
  expect(requests.hasCapacity).toBe(true)
  await clock.advanceAsync(500)
  expect([await first, requests.hasCapacity]).toEqual([expect.objectContaining({ kind: 'timeout' }), false])
})

it('open requests are repeated on a new connection, and end if there is none', async () => {
  const { link, peer, unreachable, ask } = stage()
  const answers = [ask('jobs'), ask('mails')]
  peer.up()
  peer.down('closed')
  peer.up()
  expect(link.sent.map(({ id }) => id)).toEqual([1, 2, 1, 2])
  unreachable(refused)
  expect(await Promise.all(answers)).toEqual([refused, refused])
})

it('a slow DNS server is not mistaken for a silent peer', async () => {
  const { clock, peer, ask } = stage()
  const answer = ask('jobs')
  peer.resolving?.(true)
  await clock.advanceAsync(1000)
  expect(await answer).toMatchObject({ kind: 'unknown-host' })
})
