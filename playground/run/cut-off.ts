/** Cuts single links, and isolates single peers from all others. */
import type { Run } from './run.ts'
import { withCuts, type Scenario } from './scenario.ts'

type Link = readonly [one: string, other: string]

export function isCutOff(run: Run, id: string): boolean {
  const ids = run.peers().map((peer) => peer.id)
  return ids.every((other, at) => other === id || run.isCut(ids.indexOf(id), at))
}

/**
 * Cuts this peer off from `atMs` on, or connects it again. Other peers that are cut off stay so.
 *
 * Once all peers but one are cut off, that one has no link either, and the links alone do not tell it from the others.
 * So the plan names each peer that the user chose, with a cut from everybody (`*`).
 */
export function withPeerToggled(scenario: Scenario, atMs: number, run: Run, id: string): Scenario {
  const ids = run.peers().map((peer) => peer.id)
  const others = ids.filter((other) => other !== id)
  const isolated = others.filter((other) => isCutOff(run, other))
  const ways = scenario.plan.actions.flatMap((one) =>
    one.type === 'cut' && one.forMs === null ? one.ways : [],
  )
  const chosen = isolated.filter((other) => ways.some(([from, to]) => from === other && to === '*'))
  // A peer that is connected again needs somebody to reach.
  const staying = [isolated, chosen].find(({ length }) => length < others.length) ?? []
  const [unreached, named] = isCutOff(run, id)
    ? [staying, chosen.filter((other) => staying.includes(other))]
    : [[], [...chosen, id]]
  return withCuts(scenario, atMs, [
    ...cutLinks(run).filter((pair) => !pair.includes(id)),
    ...unreached.map((other) => [id, other] as const),
    ...named.map((one) => [one, '*'] as const),
  ])
}

/** Cuts this link from `atMs` on, or mends it. */
export function withLinkToggled(scenario: Scenario, atMs: number, run: Run, link: Link): Scenario {
  const cuts = cutLinks(run)
  const others = cuts.filter((pair) => !pair.every((id) => link.includes(id)))
  return withCuts(scenario, atMs, others.length < cuts.length ? others : [...cuts, link])
}

function cutLinks(run: Run): Link[] {
  const ids = run.peers().map((peer) => peer.id)
  return run.cuts().map(([one, other]) => [ids[one]!, ids[other]!])
}
