import { once } from 'node:events'
import express from 'express'
import { shutdownSignal } from 'mandate'
import { createDashboard } from 'mandate/dashboard'
import { createJobs } from 'mandate/jobs'
import { backend } from '../backend.js'
import { password, requireLogin } from './login.js'

const jobs = createJobs({ name: 'shop', backend })
jobs.every('sync', 10_000, () => console.log('synchronized'))
jobs.every('report', 3_600_000, ({ attempt }) => {
  if (attempt === 1) throw new Error('connect ETIMEDOUT smtp.internal:587')
  console.log('sent the report')
})

// With a database you can leave out the name, and the page then covers everything in it.
const dashboard = createDashboard({ backend, name: 'shop' })

const app = express()
app.all('/admin/mandate', requireLogin, (request, response) => {
  const { name, isAdmin } = response.locals.user
  return dashboard.node(request, response, { user: name, may: isAdmin ? 'operate' : 'read' })
})

const server = app.listen(process.env.PORT ?? 0, '127.0.0.1')
await once(server, 'listening')
console.log(`http://127.0.0.1:${server.address().port}/admin/mandate`)
if (!process.env.PASSWORD) console.log(`log in as admin or guest, with the password ${password}`)

await once(shutdownSignal(), 'abort')
server.close()
await jobs.close()
