// A TCP proxy that counts requests, can delay answers, and can silently stop forwarding.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'

export async function startProxy({ port, url }, { delayMs = 0 } = {}) {
  const proxy = { url, packets: 0, isCut: false }
  const forward = (from, to, schedule) => {
    from.on('data', (data) => proxy.isCut || schedule(() => to.write(data)))
    from.on('close', () => proxy.isCut || schedule(() => to.end()))
    from.on('error', () => undefined).unref()
  }
  const atOnce = (action) => action()
  const later = (action) => setTimeout(() => action(), delayMs)
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port, noDelay: true })
    client.on('data', () => proxy.packets++)
    forward(client, server, atOnce)
    forward(server, client, delayMs > 0 ? later : atOnce)
  })
  await once(listener.listen(0, '127.0.0.1').unref(), 'listening')
  proxy.url = url.replace(`:${port}`, `:${listener.address().port}`)
  return proxy
}
