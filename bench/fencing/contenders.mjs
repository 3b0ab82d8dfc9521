// Lets the benchmark run each kind of transaction for a while, on all connections at once.
import { now } from '../harness/figures.mjs'
import { serveTasks } from '../harness/processes.mjs'

export const CONNECTIONS = 16

/** `totals` returns running totals, and a sample has the increase of each for one transaction. */
export function serveContenders(contenders, totals = () => ({})) {
  async function run({ name, ms }) {
    const [before, since] = [totals(), now()]
    let count = 0
    async function repeat() {
      for (; now() < since + ms; count++) await contenders[name]()
    }
    await Promise.all(Array.from({ length: CONNECTIONS }, repeat))
    const perSecond = (1000 * count) / (now() - since)
    const increases = Object.entries(totals()).map(([figure, total]) => [
      figure,
      (total - before[figure]) / count,
    ])
    return { count, perSecond, ...Object.fromEntries(increases) }
  }
  serveTasks({ contenders: async () => Object.keys(contenders), run })
}
