import { constants } from 'node:os'

/** The code of a system error, or an empty string. Node.js has only a number for EDQUOT. */
export function codeOf(error: unknown): string {
  const { code = '', errno } = error as NodeJS.ErrnoException
  const quota = -constants.errno.EDQUOT
  return errno === quota || code === `Unknown system error ${quota}` ? 'EDQUOT' : code
}
