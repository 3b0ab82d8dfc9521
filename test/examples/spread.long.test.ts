import { expect, it } from 'vitest'
import { startReplicas } from './replicas.ts'
import type { Replica } from './replicas.ts'

function tenantsOf(replica: Replica): number {
  const count = (word: string): number => replica.lines().filter((line) => line.includes(word)).length
  return count('syncs') - count('stops')
}

it('spread: three replicas share six tenants, and two take over from a killed one', async () => {
  const replicas = startReplicas('spread/main.js', 3)
  const [killed, ...others] = replicas.all
  await expect.poll(() => replicas.all.map(tenantsOf), { timeout: 60_000 }).toEqual([2, 2, 2])
  killed?.process.kill('SIGKILL')
  await expect.poll(() => others.map(tenantsOf), { timeout: 60_000 }).toEqual([3, 3])
  await replicas.stop()
  expect(others.map(tenantsOf)).toEqual([0, 0])
})
