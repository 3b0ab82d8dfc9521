/** Replicas that find each other by a name, each on a host of its own. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ChaosCluster, type Place } from './cluster.ts'
import { missingForHosts } from './hosts.ts'

test('replicas keep electing leaders after a new address and a partition (needs root)', async (context) => {
  const missing = missingForHosts()
  if (missing !== undefined) context.skip(missing)
  const folder = mkdtempSync(join(tmpdir(), 'mandate-replicas-'))
  const cluster = new ChaosCluster('replicas', folder)
  const allVote = async (): Promise<void> => {
    const answer = await cluster.mandate('status', '--wait', '1m', '--backend', cluster.url)
    expect(answer).toEqual({ code: 0, output: expect.any(String) })
  }
  try {
    await cluster.open()
    await allVote()
    const [first] = cluster.places as [Place]
    const { address } = first.host
    await cluster.end(first, 'SIGTERM')
    await cluster.start(first)
    await allVote()
    expect(first.host.address).not.toBe(address)

    await cluster.untilLed()
    const leader = cluster.places.find((place) => cluster.leads(place, 'by-time')) as Place
    const heal = [await leader.host.dropIncoming(), await leader.host.dropOutgoing()]
    await cluster.untilLed(leader)
    for (const each of heal) await each()
    await allVote()
    cluster.check()
    expect(cluster.history.violations).toEqual([])
    expect(cluster.history.evaluations['exclusivity']).toBeGreaterThan(0)
  } finally {
    await cluster.close()
    rmSync(folder, { recursive: true, force: true })
  }
})
