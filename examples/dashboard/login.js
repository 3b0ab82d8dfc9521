// This stands in for your application's own login. Both of its users have the same password, so do not deploy it.
import { createHash, randomUUID, timingSafeEqual } from 'node:crypto'

export const password = process.env.PASSWORD || randomUUID()

const users = [
  { name: 'admin', isAdmin: true },
  { name: 'guest', isAdmin: false },
]
const digest = (text) => createHash('sha256').update(text).digest()

export function requireLogin(request, response, next) {
  const given = digest(request.headers.authorization ?? '')
  const headerOf = ({ name }) => `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`
  response.locals.user = users.find((user) => timingSafeEqual(given, digest(headerOf(user))))
  if (response.locals.user !== undefined) return next()
  return response.set('WWW-Authenticate', 'Basic realm="shop"').sendStatus(401)
}
