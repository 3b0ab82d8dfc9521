import { onTestFinished } from 'vitest'
import { MysqlServer, urlOf } from '../mysql.ts'
import { testUrlTls } from '../url-tls.ts'

testUrlTls(async (files) => {
  // MariaDB knows the first way to turn TLS off, and MySQL the second.
  const settings = files
    ? [`--ssl-cert=${files.certFile}`, `--ssl-key=${files.keyFile}`, `--ssl-ca=${files.caFile}`]
    : ['--loose-skip-ssl', '--tls-version=']
  const server = await MysqlServer.start(...settings)
  onTestFinished(() => server.close())
  if (files) await (await server.client()).query('ALTER USER mandate REQUIRE SSL')
  return urlOf(server.address)
})
