import { describe, onTestFinished } from 'vitest'
import { MysqlServer, urlOf } from '../mysql.ts'
import { testDemandedTls, testPreferredTls, testUrlTls, type Start } from '../url-tls.ts'

const demanding =
  (statement: string): Start =>
  async (files) => {
    // MariaDB knows the first way to turn TLS off, and MySQL the second.
    const settings = files
      ? [`--ssl-cert=${files.certFile}`, `--ssl-key=${files.keyFile}`, `--ssl-ca=${files.caFile}`]
      : ['--loose-skip-ssl', '--tls-version=']
    const server = await MysqlServer.start(...settings)
    onTestFinished(() => server.close())
    if (files) await (await server.client()).query(statement)
    return urlOf(server.address)
  }

const forAccount = demanding('ALTER USER mandate REQUIRE SSL')
testUrlTls(forAccount)
testPreferredTls(forAccount)
describe('for one account', () => testDemandedTls(forAccount))
describe('for all accounts', () => testDemandedTls(demanding('SET GLOBAL require_secure_transport = ON')))
