import { expect, it } from 'vitest'
import type { PeerStatus } from '../../cluster/wire/messages.ts'
import { askPeers } from './cluster-view.ts'

it('lists a peer as silent if its address is a second one of another peer', async () => {
  const view = await askPeers({ a: 'localhost:1', b: '127.0.0.1:1' }, () => ({ peer: 'b' }) as PeerStatus)
  expect(view).toMatchObject({
    answers: [{ peer: 'b' }],
    silent: [{ peer: 'a', kind: 'wrong-address' }],
  })
})

it('counts a peer once if it answers at two wrong addresses', async () => {
  const { answers } = await askPeers(
    { a: 'localhost:1', c: '127.0.0.1:1' },
    () => ({ peer: 'b' }) as PeerStatus,
  )
  expect(answers).toEqual([{ peer: 'b' }])
})
