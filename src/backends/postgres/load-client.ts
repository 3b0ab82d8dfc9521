import type * as Pg from 'pg'
import { loadFailure } from '../database/load-client.ts'

export async function loadPg(): Promise<typeof Pg> {
  try {
    return await import('pg')
  } catch (cause) {
    throw loadFailure('pg', cause)
  }
}
