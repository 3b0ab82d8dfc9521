/** True if a piece contains a frame with this operation. */
export function isOperation(piece: Buffer, type: number): boolean {
  for (let at = 0; at + 12 <= piece.length; at += 4 + piece.readInt32BE(at))
    if (piece.readInt32BE(at + 8) === type) return true
  return false
}
