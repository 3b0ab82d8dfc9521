/** Isolates single peers from all others. */
import type { Run } from './run.ts'

export function isCutOff(run: Run, id: string): boolean {
  const ids = run.peers().map((peer) => peer.id)
  return ids.every((other, at) => other === id || run.isCut(ids.indexOf(id), at))
}

/**
 * The links that are cut once this peer has been cut off, or connected again. Other peers that are cut off stay so,
 * unless nobody else is left.
 */
export function cutsAfterToggling(run: Run, id: string): (readonly [string, string])[] {
  const ids = run.peers().map((peer) => peer.id)
  const others = ids.filter((other) => other !== id)
  const isolated = others.filter((other) => isCutOff(run, other))
  const staying = isolated.length < others.length ? isolated : []
  const unreached = isCutOff(run, id) ? staying : others
  const cuts = run.cuts().map(([a, b]) => [ids[a]!, ids[b]!] as const)
  return [...cuts.filter((pair) => !pair.includes(id)), ...unreached.map((other) => [id, other] as const)]
}
