// A TCP proxy that can count requests, delay answers, and silently stop forwarding.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { requestCounter } from './requests.mjs'

export async function startProxy({ port, url }, { delayMs = 0, onClient } = {}) {
  const upstream = new Set()
  /** The ports by which the server knows the open connections. */
  const clientPorts = () => Array.from(upstream, ({ localPort }) => localPort)
  const proxy = { url, isCut: false, clientPorts }
  const forward = (from, to, schedule) => {
    from.on('data', (data) => proxy.isCut || schedule(() => to.write(data)))
    from.on('close', () => proxy.isCut || schedule(() => to.end()))
    from.on('error', () => undefined).unref()
  }
  const atOnce = (action) => action()
  const later = (action) => setTimeout(() => action(), delayMs)
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port, noDelay: true })
    upstream.add(server.on('close', () => upstream.delete(server)))
    onClient?.(client)
    forward(client, server, atOnce)
    forward(server, client, delayMs > 0 ? later : atOnce)
  })
  await once(listener.listen(0, '127.0.0.1').unref(), 'listening')
  proxy.url = url.replace(`:${port}`, `:${listener.address().port}`)
  return proxy
}

/** Counts PostgreSQL's statements or Redis's commands in `requests`. `naming` counts the packets with `word`. */
export async function startCountingProxy(server, word) {
  const [protocol] = server.url.split(':')
  const counted = { requests: 0, naming: 0 }
  const onClient = (client) => {
    const count = requestCounter(protocol)
    client.on('data', (bytes) => {
      counted.requests += count(bytes)
      if (word !== undefined && bytes.includes(word)) counted.naming++
    })
  }
  const { url } = await startProxy(server, { onClient })
  return Object.assign(counted, { url })
}
