// The examples elect in PostgreSQL if DATABASE_URL is set, and otherwise in a folder of this machine.
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { local } from 'mandate/local'
import { postgres } from 'mandate/postgres'

const { DATABASE_URL: database } = process.env
if (database === undefined)
  console.warn('DATABASE_URL is not set, so each machine or container elects a leader of its own')

// The prefix puts the tables into the schema `ops`, because ORMs drop tables in `public` that they do not know.
export const backend =
  database === undefined
    ? local({ folder: join(tmpdir(), 'mandate-examples') })
    : postgres({ database, prefix: 'ops.mandate' })
