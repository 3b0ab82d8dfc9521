import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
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
    expect(failures).toEqual([`unreachable: '${address}' is no address`])
  },
)
