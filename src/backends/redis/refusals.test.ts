import { expect, it } from 'vitest'
import { evictionIn } from './features.ts'
import { checkEviction } from './refusals.ts'

it.each([
  ['maxmemory:1024 maxmemory_policy:noeviction', true],
  ['maxmemory:1024 maxmemory_policy:volatile-ttl', true],
  ['maxmemory:0 maxmemory_policy:allkeys-lru', true],
  ['maxmemory:1024', true],
  ['maxmemory_policy:volatile-lru', true],
  ['maxmemory:1024 maxmemory_policy:allkeys-lru', false],
  ['maxmemory:1024 maxmemory_policy:optimistic-volatile', false],
  ['maxmemory:1024 maxmemory_policy:eviction', false],
  ['maxmemory_policy:allkeys-lru', false],
])('a server that reports %s is accepted: %s', async (fields, isAccepted) => {
  const policy = evictionIn(`# Memory\r\n${fields.replace(' ', '\r\n')}\r\n`)
  const refusal = await checkEviction(policy, 'redis://cache.example').catch((error: unknown) => error)
  expect(refusal === undefined).toBe(isAccepted)
})
