import { playFaults, type FaultSuite } from '../../chaos/play-faults.ts'
import { PostgresServer } from '../postgres.ts'

const leaseMs = 2000

const suite: FaultSuite = {
  name: 'postgres',
  expiryMs: leaseMs,
  revocation: 'either',
  start: async () => {
    const server = await PostgresServer.start()
    return {
      addresses: [server.address],
      backend: ([address]) => ({
        module: 'mandate/postgres',
        factory: 'postgres',
        options: { database: `postgres://mandate@${address}/postgres`, leaseMs },
      }),
      revokeSession: () =>
        server.run('DELETE FROM mandate_session WHERE id IN (SELECT session FROM mandate_election)'),
      deleteKey: () => server.run('DELETE FROM mandate_election'),
      leader: () =>
        Promise.resolve({
          kill: () => server.process.kill('SIGKILL'),
          restart: () => server.serve(),
          stop: () => server.signal('SIGSTOP'),
          cont: () => server.signal('SIGCONT'),
        }),
      close: () => server.close(),
    }
  },
}

playFaults(suite)
playFaults({ ...suite, name: 'postgres in token mode', exclusivity: 'token' })
