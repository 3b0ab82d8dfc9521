/** Why a member of a cluster cannot work with `peers`. They belong to another cluster, or to none (`isBlank`). */
export function startOverReason(peers: string, isBlank: boolean): string {
  if (isBlank) return `${peers} came back without data: a folder was lost, or the peer started over`
  return `${peers} joined another founding of this cluster: a slow first start can found it twice, or they started over`
}
