/** The dashboard behind what applications put in front of their routes, in a real browser. */
import { readFileSync } from 'node:fs'
import {
  request as forward,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http'
import { createRequire } from 'node:module'
import { runInThisContext } from 'node:vm'
import fastify, { type FastifyInstance, type FastifyPluginAsync } from 'fastify'
import { expect, onTestFinished, test } from 'vitest'
import type { Dashboard } from '../../src/dashboard/index.ts'
import { problemsOf } from '../playground/browser.ts'
import {
  buttonIn,
  confirm,
  listen,
  noticeOf,
  OPERATOR,
  PATH,
  setHidden,
  skip,
  startShop,
  titleOf,
  useBrowser,
} from './shop.ts'

type Handler = (
  request: IncomingMessage & {
    readonly query: Record<string, string>
    readonly user?: string
    logout(done: () => void): void
  },
  response: ServerResponse & { redirect(url: string): void },
  next: () => void,
) => unknown
type Express = RequestListener & {
  use(handler: Handler): Express
  all(path: string, ...handlers: Handler[]): Express
}
type Done = (error: null, user: string) => void
interface Passport {
  use(strategy: object): void
  serializeUser(each: (user: string, done: Done) => void): void
  deserializeUser(each: (user: string, done: Done) => void): void
  session(): Handler
  authenticate(strategy: string, options?: object): Handler
}

const require = createRequire(import.meta.url)
const express = require('express') as () => Express
const SECRET = 'a secret of at least thirty-two characters'
const open = useBrowser()

const route =
  (dashboard: Dashboard): Handler =>
  (request, response) =>
    dashboard.node(request, response, OPERATOR)
const html = (response: ServerResponse, title: string, body = '') =>
  response.setHeader('content-type', 'text/html').end(`<!doctype html><title>${title}</title>${body}`)

/** The dashboard behind a middleware that answers in its place while `gate.isClosed`. */
async function behind(refuse: Handler) {
  const shop = await startShop()
  const gate = { isClosed: false, refusals: 0 }
  const app = express()
    .all('/login', (_, response) => html(response, 'Log in'))
    .all(
      PATH,
      (request, response, next) => {
        if (!gate.isClosed) return next()
        if (request.query['asset'] === undefined) gate.refusals++
        return refuse(request, response, next)
      },
      route(shop.dashboard),
    )
  const page = await open((await listen(app)) + PATH)
  await buttonIn(page, 'Pause: sync').waitFor()
  return { ...shop, gate, page }
}

const LOGINS: Record<string, (elsewhere: string) => Handler> = {
  'redirects to this origin': () => (_, response) => response.redirect('/login'),
  'redirects to another origin': (elsewhere) => (_, response) => response.redirect(elsewhere),
  'answers a script with 403, and redirects a visitor':
    () =>
    ({ headers }, response) =>
      headers['x-requested-with'] === undefined ? response.redirect('/login') : response.writeHead(403).end(),
  'answers a script with 401, and redirects a visitor':
    () =>
    ({ headers }, response) =>
      headers['x-requested-with'] === undefined ? response.redirect('/login') : response.writeHead(401).end(),
  'sends its form with 401': () => (_, response) =>
    html(Object.assign(response, { statusCode: 401 }), 'Log in', '<form action="/start"></form>'),
  'sends its form with 403': () => (_, response) =>
    html(Object.assign(response, { statusCode: 403 }), 'Log in', '<form action="/start"></form>'),
}

test.each(Object.keys(LOGINS))('an ended login that %s leads to the login', async (login) => {
  const { gate, page } = await behind(LOGINS[login]!(await listen((_, response) => html(response, 'Log in'))))
  gate.isClosed = true
  await titleOf(page).toBe('Log in')
})

test('a button that meets an ended login changes nothing, and leads to the login too', async () => {
  let hasEnded = false
  const { gate, page, isPaused } = await behind(({ method }, response, next) => {
    hasEnded ||= method === 'POST'
    return hasEnded ? response.redirect('/login') : next()
  })
  gate.isClosed = true
  await confirm(page, 'Pause: sync')
  await titleOf(page).toBe('Log in')
  expect(await isPaused()).toBe(false)
})

test('a tab in the background does not spoil an OAuth login in another tab', async () => {
  const { dashboard } = await startShop()
  const provider = await listen(
    express()
      .all('/authorize', ({ query }, response) =>
        html(
          response,
          'Provider',
          `<a href="${query['redirect_uri']}?code=1&state=${query['state']}">Allow</a>`,
        ),
      )
      .all('/token', (_, response) => response.end('{"access_token":"ada"}')),
  )
  const passport = new (require('passport') as { Passport: new () => Passport }).Passport()
  const OAuth = require('passport-oauth2') as new (
    options: object,
    verify: (...all: never[]) => void,
  ) => object
  const urls = {
    authorizationURL: `${provider}/authorize`,
    tokenURL: `${provider}/token`,
    callbackURL: '/callback',
  }
  const verify = (user: string, _refresh: unknown, _profile: unknown, done: Done) => done(null, user)
  passport.use(new OAuth({ ...urls, clientID: 'shop', clientSecret: SECRET, state: true }, verify))
  passport.serializeUser((user, done) => done(null, user))
  passport.deserializeUser((user, done) => done(null, user))
  const session = require('express-session') as (options: object) => Handler
  const origin = await listen(
    express()
      .use(session({ secret: SECRET, resave: false, saveUninitialized: false }))
      .use(passport.session())
      .all('/login', passport.authenticate('oauth2'))
      .all('/callback', passport.authenticate('oauth2', { successRedirect: PATH }))
      .all('/logout', (request, response) => request.logout(() => response.redirect('/login')))
      .all(
        PATH,
        ({ user }, response, next) => (user ? next() : response.redirect('/login')),
        route(dashboard),
      ),
  )
  const first = await open(origin + PATH)
  await first.getByText('Allow').click()
  await buttonIn(first, 'Pause: sync').waitFor()
  await setHidden(first, true)
  await titleOf(first).toMatch(/^No problems at \d/)

  // The first tab polls while the second one is at the provider.
  const second = await open(`${origin}/logout`, first.context())
  await skip(first, 30_000)
  await titleOf(first).toMatch(/^Signed out/)
  await second.getByText('Allow').click()
  await titleOf(second).toMatch(/^All fine/)
  await setHidden(first, false)
  await titleOf(first).toMatch(/^All fine/)
})

test('a rate limiter is named, and is left alone for as long as it asks', async () => {
  const { rateLimit } = require('express-rate-limit') as { rateLimit: (options: object) => Handler }
  const limiter = rateLimit({ windowMs: 15 * 60_000, limit: 0, validate: false })
  const { gate, page } = await behind(limiter)
  gate.isClosed = true
  await page
    .getByRole('heading', { name: /^Refused .*429 \(too many requests\).* again in 15 min/ })
    .waitFor()
  await page.getByRole('searchbox').fill('sync')
  await skip(page, 10 * 60_000)
  await page.getByRole('heading', { name: /again in 5 min/ }).waitFor()
  expect(gate.refusals).toBe(1)
  await confirm(page, 'Pause: sync')
  await noticeOf(page).toBe('“Pause: sync” was answered with status 429 (too many requests).')
  gate.isClosed = false
  await skip(page, 5 * 60_000)
  await titleOf(page).toMatch(/^All fine/)
})

test("a firewall's 403 is named, makes the page ask less often, and is recovered from", async () => {
  const { gate, page } = await behind((_, response) =>
    html(Object.assign(response, { statusCode: 403 }), 'Blocked'),
  )
  gate.isClosed = true
  await page.getByRole('heading', { name: /^Refused .*status 403.* again in [5-8] s/ }).waitFor()
  gate.isClosed = false
  await skip(page, 30_000)
  await titleOf(page).toMatch(/^All fine/)
})

test('a plain 403 mentions the login, and offers a reload that leads there', async () => {
  const { gate, page } = await behind(({ headers }, response) =>
    headers['sec-fetch-mode'] === 'navigate' ? html(response, 'Log in') : response.writeHead(403).end(),
  )
  gate.isClosed = true
  await page.getByRole('heading', { name: /^Refused .*Your login may have ended/ }).waitFor()
  await buttonIn(page, 'Reload the page').click()
  await titleOf(page).toBe('Log in')
})

test("a redirect to a proxy's error page is no ended login", async () => {
  const { gate, page } = await behind(({ query }, response) =>
    query['down'] ? response.writeHead(502).end() : response.redirect(`${PATH}?down=1`),
  )
  gate.isClosed = true
  await page.getByRole('heading', { name: /^No answer .*status 502/ }).waitFor()
  gate.isClosed = false
  await titleOf(page).toMatch(/^All fine/)
})

test("a proxy's error page that may be cached does not outlast the outage", async () => {
  const { gate, page } = await behind((_, response) =>
    html(
      Object.assign(response, { statusCode: 502 }).setHeader('cache-control', 'max-age=86400'),
      'Back soon',
    ),
  )
  gate.isClosed = true
  await page.getByRole('heading', { name: /^No answer .*status 502/ }).waitFor()
  gate.isClosed = false
  await titleOf(page).toMatch(/^All fine/)
})

test('a maintenance page that announces an hour is asked again within 30 s', async () => {
  const { gate, page } = await behind((_, response) =>
    response.writeHead(503, { 'retry-after': '3600' }).end(),
  )
  gate.isClosed = true
  await page.getByRole('heading', { name: /^No answer .*status 503.* again in \d+ s/ }).waitFor()
  gate.isClosed = false
  await skip(page, 30_000)
  await titleOf(page).toMatch(/^All fine/)
})

/** The lines of the manual that follow a comment, up to the next empty line or the end of their block. */
function recipeAfter(comment: string): string | undefined {
  const manual = readFileSync(new URL('../../docs/operations/dashboard.md', import.meta.url), 'utf8')
  return new RegExp(`^// ${comment}.*\n([^]*?)\n(\n|\`{3})`, 'm').exec(manual)?.[1]
}

test("the manual's recipe for a bearer token admits a browser to the page alone, while its token is valid", async () => {
  const { dashboard, isPaused } = await startShop()
  const urls: string[] = []
  const app = express()
    .use(({ url = '' }, _, next) => (urls.push(url), next()))
    .all('/admin', (_, response) =>
      html(response, 'Admin', `<script>${recipeAfter("In the admin area's script")}</script>`),
    )
  const mount = runInThisContext(`(app) => { ${recipeAfter('On the server')} }`) as (app: Express) => void
  mount(app)
  app
    .use(({ headers }, response, next) =>
      headers.authorization === 'Bearer a.secret'
        ? next()
        : html(Object.assign(response, { statusCode: 401 }), 'Unauthorized'),
    )
    .all(PATH, route(dashboard))
    .all(`${PATH}/other`, (_, response) => html(response, 'Other'))
  const origin = await listen(app)
  const admin = await open(`${origin}/admin`)
  const shareToken = (text: string) => admin.evaluate(`shareToken('${text}')`)
  await shareToken('a.secret')
  await titleOf(await open(`${origin}${PATH}/other`, admin.context())).toBe('Unauthorized')

  const page = await open(origin + PATH, admin.context())
  await confirm(page, 'Pause: sync')
  await expect.poll(isPaused).toBe(true)

  await shareToken('expired')
  await titleOf(page).toMatch(/^Signed out/)
  const polls = urls.length
  await expect.poll(() => urls.slice(polls), { timeout: 60_000 }).toContain(PATH)
  await titleOf(page).toMatch(/^Signed out/)
  await shareToken('a.secret')
  await titleOf(page).toMatch(/^All fine/)
  await shareToken('')
  await titleOf(page).toMatch(/^Signed out/)
  expect(urls.join()).not.toContain('secret')
})

/** Mounts the route that the manual prints. */
async function fastifyWith(dashboard: Dashboard, prepare?: (app: FastifyInstance) => PromiseLike<unknown>) {
  const app = fastify({ forceCloseConnections: true })
  onTestFinished(() => app.close())
  await prepare?.(app)
  const recipe = recipeAfter('Fastify')
  const mount = runInThisContext(`(app, shop, viewer) => { ${recipe} }`) as (...parts: unknown[]) => void
  mount(app, { dashboard }, () => OPERATOR)
  return app.listen({ host: '127.0.0.1', port: 0 })
}

test("the manual's Fastify route lets each poll renew a rolling session", async () => {
  const { dashboard, isPaused } = await startShop()
  const origin = await fastifyWith(dashboard, (app) =>
    app
      .register(require('@fastify/cookie') as FastifyPluginAsync)
      .register(require('@fastify/session') as FastifyPluginAsync<Record<string, unknown>>, {
        secret: SECRET,
        rolling: true,
        cookie: { secure: false, maxAge: 600_000 },
      }),
  )
  const page = await open(origin + PATH)
  await buttonIn(page, 'Pause: sync').waitFor()
  const session = async () => (await page.context().cookies())[0]!
  const { value, expires } = await session()
  await expect.poll(async () => (await session()).expires).toBeGreaterThan(expires + 1.5)
  expect((await session()).value).toBe(value)
  await confirm(page, 'Pause: sync')
  await expect.poll(isPaused).toBe(true)
})

test('the buttons work in Fastify behind a proxy that sends chunks', async () => {
  const origin = await fastifyWith((await startShop()).dashboard)
  const proxy = await listen((incoming, response) => {
    const {
      method,
      url = '',
      headers: { 'content-length': _, ...headers },
    } = incoming
    if (method === 'POST') headers['transfer-encoding'] = 'chunked'
    const outgoing = forward(origin + url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
    incoming.pipe(outgoing.on('error', () => response.destroy()))
  })
  const page = await open(proxy + PATH)
  await confirm(page, 'Pause: sync')
  await noticeOf(page).toMatch(/^Job 'sync' was paused/)
})

test("the application's own parameters reach it with the assets, the filter, the links and the buttons", async () => {
  const shops = { production: await startShop(), staging: await startShop() }
  const origin = await listen(
    express().all(PATH, (request, response) => {
      const { dashboard } = shops[request.query['env'] === 'staging' ? 'staging' : 'production']
      return dashboard.node(request, response, {
        ...OPERATOR,
        may: request.query['token'] === 'a&b' ? 'operate' : 'nothing',
      })
    }),
  )
  const page = await open(`${origin}${PATH}?env=staging&token=a%26b`)
  const errors = problemsOf(page, origin)
  await page.getByRole('searchbox').fill('syn')
  await page.locator('td a[href*="q=syn"]').click()
  await page.getByRole('link', { name: 'All jobs' }).click()
  await page.locator('td a:focus').waitFor()
  expect(await page.getByRole('searchbox').inputValue()).toBe('syn')
  await confirm(page, 'Pause: sync')
  await expect.poll(shops.staging.isPaused).toBe(true)
  expect([await shops.production.isPaused(), errors]).toEqual([false, []])
})

test('a page without its script and its style sheet says that it may be out of date', async () => {
  const { dashboard } = await startShop()
  const withoutAssets: Handler = ({ query }, response, next) =>
    query['asset'] ? response.writeHead(404).end() : next()
  const page = await open((await listen(express().all(PATH, withoutAssets, route(dashboard)))) + PATH)
  expect(await page.getByText('it may be out of date').isVisible()).toBe(true)
})
