import { setTimeout as pause } from 'node:timers/promises'
import { playFaults } from '../../chaos/play-faults.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

const leaseMs = 2000

playFaults({
  name: 'mysql',
  expiryMs: leaseMs,
  revocation: 'either',
  start: async () => {
    const server = await MysqlServer.start()
    const run = async (statement: string): Promise<void> => {
      const client = await server.client()
      await client.query(statement)
      await client.end()
    }
    return {
      addresses: [server.address],
      backend: ([address = '']) => ({
        module: 'mandate/mysql',
        factory: 'mysql',
        options: { database: urlOf(address), leaseMs },
      }),
      revokeSession: () =>
        run('DELETE FROM mandate_session WHERE id IN (SELECT session FROM mandate_election)'),
      deleteKey: async () => {
        await run('DELETE FROM mandate_election')
        // Without notifications, the leader reads twice in each lease.
        await pause(leaseMs)
      },
      leader: () =>
        Promise.resolve({
          kill: () => server.process.kill('SIGKILL'),
          restart: () => server.serve(),
          stop: () => server.process.signal('SIGSTOP'),
          cont: () => server.process.signal('SIGCONT'),
        }),
      close: () => server.close(),
    }
  },
})
