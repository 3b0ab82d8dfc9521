import type * as Mysql from 'mysql2/promise'
import { namedExports } from '../../system/named-exports.ts'
import { loadFailure } from '../database/load-client.ts'

export async function loadMysql(): Promise<Pick<typeof Mysql, 'createConnection'>> {
  try {
    return namedExports(await import('mysql2/promise'))
  } catch (cause) {
    throw loadFailure('mysql2', cause)
  }
}
