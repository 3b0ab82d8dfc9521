/**
 * Ranks order the leaderships of an advisory election. Between a driver and `election/` a rank travels as one number,
 * in the field `token`.
 */

export interface AdvisoryRank {
  /** Greater than every epoch known on the leader's side of a partition. It increases when the network heals. */
  readonly epoch: number
  /** The index of the leader's peer among all peers. It orders leaders of one epoch in two parts of the network. */
  readonly slot: number
}

const slotBits = 16n

export function orderOf({ epoch, slot }: AdvisoryRank): bigint {
  return (BigInt(epoch) << slotBits) | BigInt(slot)
}

export function rankOf(order: bigint): AdvisoryRank {
  return { epoch: Number(order >> slotBits), slot: Number(order & ((1n << slotBits) - 1n)) }
}
