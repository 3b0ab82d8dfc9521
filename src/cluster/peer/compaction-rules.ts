/** When the log of a peer is compacted, with every engine. */

/** Shorter logs are not compacted, because reading them takes no time. */
export const LOG_BYTES_MIN = 1024 * 1024
/** The log is compacted when it has grown to so many times its last compacted size. */
export const GROWTH = 3
/**
 * Each peer waits for so much more of the log than the one before it. A peer with 100,000 elections stands still for some
 * 200 ms while it compacts, and if all did so at once, leaders could lose their leases.
 */
export const STAGGER = 0.1
