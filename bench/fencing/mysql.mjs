// A leader that runs transactions with one INSERT on all connections of its pool for MariaDB.
import { createElection } from 'mandate'
import { mysqlGuard } from 'mandate/fencing'
import { mysql } from 'mandate/mysql'
import { createPool } from 'mysql2/promise'
import { CONNECTIONS, serveContenders } from './contenders.mjs'

const { url, direct } = JSON.parse(process.argv[2])
const pool = createPool({ uri: url, connectionLimit: CONNECTIONS })
await pool.query('CREATE OR REPLACE TABLE writes (id SERIAL PRIMARY KEY, value INT)')

const backend = mysql({ database: direct })
const leadership = await createElection({ name: `writer-${process.pid}`, backend, logger: false }).campaign()
const guard = mysqlGuard({ elections: 'mandate', pool })

const write = (connection) => connection.query('INSERT INTO writes (value) VALUES (?)', [1])

const transactionAfter = (check) => async () => {
  const connection = await pool.getConnection()
  await connection.beginTransaction()
  await check?.(connection)
  await write(connection)
  await connection.commit()
  connection.release()
}

serveContenders({
  'not fenced': transactionAfter(),
  '`transaction()`': () => guard.transaction(leadership, write),
  '`sql()`': transactionAfter((connection) => connection.query(guard.sql(leadership))),
})
