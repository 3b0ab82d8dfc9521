import assert from 'node:assert/strict'
import type { Election } from 'mandate'
import { testCluster, type TestCluster } from 'mandate/testing'

// The application.
interface Ledger {
  /** False if the ledger has seen a newer token. */
  write(token: bigint): boolean
}

function bill(election: Election, ledger: Ledger, pause: (ms: number) => Promise<void>) {
  return election.lead(async (leadership) => {
    while (leadership.isValid()) {
      if (!ledger.write(leadership.token)) return
      await pause(100)
    }
  })
}

// Its tests.
function twoBillers(cluster: TestCluster) {
  let newest = 0n
  const ledger: Ledger = {
    write(token) {
      const accepted = token >= newest
      if (accepted) newest = token
      cluster.history.effect({ resource: 'ledger', token, accepted })
      return accepted
    },
  }
  const start = (id: string) => {
    const process = cluster.process(id)
    const election = process.election('billing')
    const pause = (ms: number) => new Promise<void>((resolve) => process.clock.setTimer(ms, resolve))
    return { process, election, billing: bill(election, ledger, pause) }
  }
  const [a, b] = [start('a'), start('b')]
  const leads = (id: string) => cluster.history.leading('billing').some((one) => one.candidateId === id)
  const end = () => cluster.run(Promise.all([a.election.close(), b.election.close(), a.billing, b.billing]))
  return { a: a.process, b: b.process, leads, end }
}

export async function aDisconnectedLeaderStopsBeforeTheNextOneStarts() {
  const cluster = testCluster()
  const { a, leads, end } = twoBillers(cluster)
  await cluster.until(() => leads('a'))
  a.disconnect() // It still leads, until its deadline.
  await cluster.until(() => leads('b'))
  assert(!leads('a'))
  a.reconnect()
  await end()
  cluster.history.assertSafe()
}

export async function everyKindOfLossIsSafe() {
  const cluster = testCluster()
  const { a, b, leads, end } = twoBillers(cluster)
  for (const reason of ['expired', 'suspended', 'revoked', 'session-lost'] as const) {
    await cluster.until(() => leads('a') || leads('b'))
    await (leads('a') ? a : b).forceLoss('billing', reason)
  }
  await end()
  cluster.history.assertSafe()
}

export async function flappingIsSafe() {
  const cluster = testCluster({ seed: 7 })
  const { a, end } = twoBillers(cluster)
  await cluster.flap('billing', { times: 20, everyMs: 250 })
  await a.stall(5000)
  await end()
  cluster.history.assertSafe()
}
