// The only voter of a Raft cluster, and its candidates.
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { now } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'

const { createElection } = await import('../../dist/src/index.js')
const { raft } = await import('../../dist/src/backends/raft.js')

const peer = JSON.parse(process.argv[2])
const backend = raft({ ...peer, onBackgroundFailure: () => undefined })
const electionOf = (index, id) =>
  createElection({ name: `job-${index}`, backend, candidate: { id }, logger: false })

const tasks = {
  /**
   * Two candidates take turns in each election. After the wanted changes they go on until the log is nearly as long as
   * it ever was, because a start right after a compaction would be the best case.
   */
  async change({ changes, elections }) {
    const leaders = []
    let made = 0
    let token = 0n
    let longestBytes = 0
    let wasCompacted = false
    let isDone = false
    const look = () => {
      const bytes = statSync(join(peer.dataDir, 'log')).size
      longestBytes = Math.max(longestBytes, bytes)
      const share = bytes / longestBytes
      wasCompacted ||= share < 1
      // The waiting candidates still write, and must not cause the next compaction.
      isDone ||= made >= changes && (!wasCompacted || (share >= 0.9 && share < 0.95))
    }
    const takeTurns = async (index, id) => {
      const election = electionOf(index, id)
      for (;;) {
        const leadership = await election.campaign()
        if (leadership.token > token) token = leadership.token
        if (leaders[index] !== id && ++made % 100 === 0) look()
        leaders[index] = id
        await leadership.resign()
        if (isDone) return
      }
    }
    await backend.start()
    const indexes = Array.from({ length: elections }, (_, index) => index)
    await Promise.all(indexes.flatMap((index) => [takeTurns(index, 'one'), takeTurns(index, 'other')]))
    return { made, token: String(token) }
  },
  /** A leadership shows that the peer has applied its whole log. */
  async start() {
    const rssBeforeBytes = process.memoryUsage.rss()
    const cpuBefore = process.cpuUsage()
    const since = now()
    await backend.start()
    const listensMs = now() - since
    const { token } = await electionOf(0, `after-${process.pid}`).campaign()
    const leadsMs = now() - since
    const { user, system } = process.cpuUsage(cpuBefore)
    const cpuMs = (user + system) / 1000
    const peakRssBytes = 1024 * process.resourceUsage().maxRSS
    return { listensMs, leadsMs, cpuMs, rssBeforeBytes, peakRssBytes, token: String(token) }
  },
}

serveTasks(tasks)
