// An application that mounts the built dashboard: `app.mjs FRAMEWORK [NAME]`. The cookie `user` is its login.
import { once } from 'node:events'
import { createDashboard } from 'mandate/dashboard'
import { backendFromUrl } from 'mandate/url'

const [framework, name] = process.argv.slice(2)
const dashboard = createDashboard({
  backend: await backendFromUrl(process.env.MANDATE_BACKEND),
  name,
  logger: console,
})

function viewerOf({ cookie = '' }) {
  const user = /\buser=(\w+)/.exec(cookie)?.[1]
  return { user, may: user === 'ada' ? 'operate' : 'read' }
}

const listen = {
  async express() {
    const { default: express } = await import('express')
    const app = express().use(express.json(), express.urlencoded())
    app.all('/admin/mandate', (request, response) =>
      dashboard.node(request, response, viewerOf(request.headers)),
    )
    const server = app.listen(0, '127.0.0.1')
    await once(server, 'listening')
    return `http://127.0.0.1:${server.address().port}`
  },
  async fastify() {
    const { default: fastify } = await import('fastify')
    const app = fastify()
    app.all('/admin/mandate', (request, reply) =>
      dashboard.node(request.raw, reply.hijack().raw, viewerOf(request.headers)),
    )
    return app.listen({ host: '127.0.0.1', port: 0 })
  },
}
console.log(await listen[framework]())
