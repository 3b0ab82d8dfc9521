import { once } from 'node:events'
import express from 'express'
import { createMandate, shutdownSignal } from 'mandate'
import { backend } from '../backend.js'
import { password, requireLogin } from './login.js'

const signal = shutdownSignal()
process.on('SIGTERM', () => undefined) // npm may forward a second one, which must not cut off a request.

const shop = createMandate({ name: 'shop', backend, signal })
shop.every('sync', '10s', () => console.log('synchronized'))
shop.every('report', '1h', ({ attempt }) => {
  if (attempt === 1) throw new Error('connect ETIMEDOUT smtp.internal:587')
  console.log('sent the report')
})

const app = express()
app.all('/admin/mandate', requireLogin, (request, response) => {
  const { name, isAdmin } = response.locals.user
  return shop.dashboard.node(request, response, { user: name, may: isAdmin ? 'operate' : 'read' })
})

const server = app.listen(process.env.PORT ?? 0, '127.0.0.1')
await once(server, 'listening')
console.log(`http://127.0.0.1:${server.address().port}/admin/mandate`)
if (!process.env.PASSWORD) console.log(`log in as admin or guest, with the password ${password}`)

if (!signal.aborted) await once(signal, 'abort')
// A client that kept its connection, as the open page does, would hold up the shutdown.
server.keepAliveTimeout = 1
server.maxRequestsPerSocket = 1
await once(server.close(), 'close')
await shop.close()
