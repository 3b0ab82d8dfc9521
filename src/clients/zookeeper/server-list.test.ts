import { expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { ServerList } from './server-list.ts'

it('retries quickly while the servers may be electing a leader, and then backs off', () => {
  const servers = new ServerList(['a:1'], seededRandom(1))
  servers.succeeded()
  const pauses = Array.from({ length: 20 }, () => servers.failed(servers.take(), 'closed'))
  expect(Math.max(...pauses.slice(0, 16))).toBeLessThanOrEqual(50)
  expect(pauses.at(-1)).toBeGreaterThanOrEqual(250)
})
