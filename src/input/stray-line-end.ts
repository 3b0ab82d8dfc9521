import { existsSync } from 'node:fs'

/**
 * True for a path from a variable that ends in a carriage return. It would name a new, empty place beside the one that
 * is meant. A place that exists under such a name has data, so it stays in use.
 */
export const hasStrayLineEnd = (path: string): boolean => /[\r\n]$/.test(path) && !existsSync(path)
