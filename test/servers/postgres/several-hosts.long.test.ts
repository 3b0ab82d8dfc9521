/** Postgres.js with a list of hosts. The table of connections has a first host that is silent or closes. */
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import postgresJs from 'postgres'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { freePorts } from '../../../src/system/free-ports.ts'
import { oldest } from '../oldest-client.ts'
import { PostgresServer } from '../postgres.ts'
import { FaultProxy } from '../proxy.ts'

let [primary, readOnly] = [] as unknown as [PostgresServer, PostgresServer]
let refusing: string
beforeAll(async () => {
  ;[primary, readOnly] = await Promise.all([PostgresServer.start(), PostgresServer.start()])
  await readOnly.run('ALTER DATABASE postgres SET default_transaction_read_only = on')
  refusing = `127.0.0.1:${(await freePorts(1))[0]}`
})
afterAll(() => Promise.all([primary.close(), readOnly.close()]))

/** The address of a server that answers each login as PostgreSQL does during its recovery. */
async function startingUp(): Promise<string> {
  const error = Buffer.from('E\0\0\0\0SFATAL\0C57P03\0Mthe database system is starting up\0\0')
  error.writeUInt32BE(error.length - 1, 1)
  const server = createServer((socket) => socket.on('error', () => {}).once('data', () => socket.end(error)))
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

describe.for([
  ['Postgres.js', postgresJs],
  ['the oldest Postgres.js', oldest<typeof postgresJs>('postgres')],
] as const)('%s', ([, create]) => {
  function electionOn(hosts: readonly string[], options: postgresJs.Options<{}> = {}) {
    const database = create(`postgres://mandate@${hosts.join(',')}/postgres`, options)
    const backend = postgres({ database, leaseMs: 4000, onBackgroundFailure() {} })
    onTestFinished(() => backend.close())
    return createElection({ name: 'billing', backend, logger: false })
  }

  it('passes hosts that refuse, close or are not the wanted kind, without a failure', async () => {
    const closing = await FaultProxy.to(refusing)
    onTestFinished(() => closing.close())
    const hosts = [refusing, closing.address, readOnly.address, primary.address]
    const election = electionOn(hosts, { target_session_attrs: 'read-write' })
    expect((await election.campaign()).isValid()).toBe(true)
  })

  it('passes a host that is starting up', async () => {
    const election = electionOn([await startingUp(), primary.address])
    expect((await election.campaign()).isValid()).toBe(true)
  })

  it('leaves a host that turns out to be read-only', async () => {
    const election = electionOn([readOnly.address, primary.address])
    expect((await vi.waitFor(() => election.campaign(), 20_000)).isValid()).toBe(true)
  })

  it('leads again through the second host after the first has fallen silent', async () => {
    const first = await FaultProxy.to(primary.address)
    onTestFinished(() => first.close())
    const election = electionOn([first.address, primary.address])
    const { token } = await election.campaign()
    first.blackHole()
    await election.leadership?.lost
    expect((await vi.waitFor(() => election.campaign(), 30_000)).token).toBeGreaterThan(token)
  })

  it("reports a server's refusal of the login, and not that another host is down", async () => {
    const election = electionOn([refusing, primary.address], { user: 'stranger' })
    await expect(election.campaign()).rejects.toMatchObject({ code: 'UNAUTHORIZED' })
  })
})
