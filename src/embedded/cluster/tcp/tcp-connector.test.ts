import { networkInterfaces } from 'node:os'
import { expect, it, onTestFinished } from 'vitest'
import { joinAddress } from '../../../input/address.ts'
import type { Connection } from '../../../seams/connector.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { tcpConnector } from './tcp-connector.ts'

it.each(['nonsense', '', '127.0.0.1:99999'])(
  'reports %j as unreachable, after dial() has returned',
  (address) => {
    const clock = manualClock()
    const failures: string[] = []
    tcpConnector({ clock }).dial(address, 1024, {
      connecting: () => undefined,
      connected: () => undefined,
      failed: (reason, kind) => void failures.push(`${kind}: ${reason}`),
    })
    expect(failures).toEqual([])
    clock.advance(1)
    expect(failures).toEqual([`unreachable: '${address}' is not an address`])
  },
)

it('resolves a host name again with each attempt to connect', () => {
  let lookups = 0
  const connector = tcpConnector({
    clock: manualClock(),
    known: ['db:1'],
    lookup: (_host, done) => {
      lookups++
      done(null, ['127.0.0.1'])
    },
  })
  const outcome = { connecting: () => undefined, connected: () => undefined, failed: () => undefined }
  for (const address of ['db:1', 'db:1', '127.0.0.1:1']) connector.dial(address, 1024, outcome).cancel()
  expect(lookups).toBe(3)
})

it('tries IPv4 if nothing listens on the IPv6 address of a name', async () => {
  const connector = tcpConnector({
    clock: manualClock(),
    lookup: (_host, done) => done(null, ['::1', '127.0.0.1']),
  })
  const listening = await connector.listen('127.0.0.1:0', {
    accepted: (each) => each.destroy(),
    failed: () => undefined,
  })
  const connection = await new Promise<Connection>((connected, failed) => {
    const outcome = { connecting: () => undefined, connected, failed }
    connector.dial(listening.address.replace('127.0.0.1', 'db'), 1024, outcome)
  })
  expect(connection.identity).toBeUndefined()
  connection.destroy()
  await listening.close()
})

it('listens on every family of the machine if no host is given, but only with protection', async () => {
  const events = { accepted: (each: Connection) => each.destroy(), failed: () => undefined }
  const unprotected = tcpConnector({ clock: manualClock() }).listen(':0', events)
  await expect(unprotected).rejects.toMatchObject({ code: 'INSECURE_LISTENER' })

  const connector = tcpConnector({ clock: manualClock(), insecure: true })
  const listening = await connector.listen(':0', events)
  onTestFinished(() => listening.close())
  // This address is advertised to other replicas, which replace only these two hosts with the one that it dials from.
  const [, port] = /^(?:\[::\]|0\.0\.0\.0):(\d+)$/.exec(listening.address) ?? []
  const hasIpv6 = Object.values(networkInterfaces()).some((all) =>
    all?.some(({ address }) => address === '::1'),
  )
  for (const host of hasIpv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1']) {
    const connection = await new Promise<Connection>((connected, failed) => {
      connector.dial(joinAddress(host, Number(port)), 1024, {
        connecting: () => undefined,
        connected,
        failed,
      })
    })
    connection.destroy()
  }
})
