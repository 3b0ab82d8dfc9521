import { afterAll, beforeAll } from 'vitest'
import { testFenceRow } from '../fence-row.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer

beforeAll(async () => {
  server = await MysqlServer.start()
})
afterAll(() => server.close())

testFenceRow('mysql', () => urlOf(server.address))
