import { expect, it } from 'vitest'
import { watchQuorum } from './quorum-watch.ts'

it.each([
  ['connection refused', true],
  ['the two sides have different secrets', false],
])('after "%s", the line says how to become a peer: %s', async (reason, hasHint) => {
  const view = { answers: [], silent: [{ peer: 'a', address: 'a:7401', reason }] }
  const backend = { engine: 'raft', peers: {}, status: () => Promise.resolve(view) }
  const line = await new Promise<string>((resolve) => {
    const say = (said: string): void => {
      queueMicrotask(() => watch.stop())
      resolve(said)
    }
    const watch = watchQuorum(backend as never, say, 'Add --self')
    watch.start(0)
  })
  expect(line).toContain(reason)
  expect(line.includes('Add --self')).toBe(hasHint)
})
