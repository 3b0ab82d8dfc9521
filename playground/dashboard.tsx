/** The live part of `/ui`, the dashboard of `serve`, `run` and `peer`. It draws the cluster, and updates the page. */
import { render } from 'preact'
import type { Picture } from '../src/cli/http/dashboard/picture.ts'
import { lastHourOf, peersOf } from './dashboard/facts.ts'
import { HandOver } from './dashboard/hand-over.tsx'
import { patch } from './dashboard/patch.ts'
import { askPage, followPage, storedToken } from './dashboard/server.ts'
import { Ring } from './view/ring.tsx'
import { TimeLine } from './view/time-line.tsx'

const PAUSE_MS = 1000
/** Before the next stream is tried, where none arrives. */
const POLLS = 20
/** A tab in the background asks rarely, to keep the verdict in its title right. */
const HIDDEN_POLL_MS = 30_000

const localTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'long' })

function Dashboard(picture: Picture) {
  const { peers, leaderships, leaders, operations } = picture
  return (
    <>
      {peers.length > 0 && <Ring label="Peers" peers={peersOf(picture)} messages={[]} cuts={[]} />}
      <div>
        {leaderships.length > 0 && <LastHour {...picture} />}
        {operations !== null && <HandOver leaders={leaders} operations={operations} />}
      </div>
    </>
  )
}

function LastHour(picture: Picture) {
  const { startMs, spanMs, tick, rows, spans } = lastHourOf(picture)
  const start = new Date(startMs).toISOString().slice(11, 19)
  return (
    <figure>
      <TimeLine
        peers={rows}
        spans={spans}
        marks={[]}
        nowMs={spanMs}
        fromMs={0}
        toMs={spanMs}
        tickMs={tick.ms}
      />
      <figcaption>{`The leaders since ${start} UTC, with a line every ${tick.name}`}</figcaption>
    </figure>
  )
}

function draw(page: Document): void {
  const picture = document.querySelector<HTMLElement>('#picture')
  const json = page.querySelector<HTMLElement>('#picture')?.dataset['facts']
  if (picture !== null && json !== undefined)
    render(<Dashboard {...(JSON.parse(json) as Picture)} />, picture)
}

function say(problem: string): void {
  const place = document.querySelector('#problem')
  if (place !== null && place.textContent !== problem) place.textContent = problem
}

/** Also adds the reader's time zone to the exact times, which the server writes in UTC. */
function read(html: string): Document {
  const page = new DOMParser().parseFromString(html, 'text/html')
  for (const time of page.querySelectorAll('time'))
    time.title += `\n${localTime.format(new Date(time.dateTime))}`
  return page
}

/** The server writes the tables, so the page and its updates look alike. */
function show(html: string): void {
  const page = read(html)
  const parts = [...page.querySelectorAll('[data-live]')]
  // An update would end the selection of a text that somebody copies, so then only the tab follows.
  const isCopying = getSelection()?.isCollapsed === false
  for (const [at, old] of document.querySelectorAll('[data-live]').entries())
    if (!isCopying || document.head.contains(old)) patch(old, parts[at] ?? old)
  document.title = page.title
  document.body.classList.remove('stale')
  say(isCopying ? 'Paused while text is selected.' : '')
  if (!isCopying) draw(page)
}

/** The last verdict may have been good, so it must not go on looking current. */
function showSilence(): void {
  say('This process does not answer. The page shows its last answer.')
  document.title = 'No answer from Mandate'
  document.body.classList.add('stale')
  const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')
  if (icon !== null) icon.href = icon.dataset['stale'] ?? ''
}

async function poll(): Promise<void> {
  try {
    const page = await askPage()
    // The token was replaced, so the page asks for the new one.
    if (page === null) location.reload()
    else show(page)
  } catch {
    showSilence()
  }
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS))

async function follow(): Promise<void> {
  for (;;) {
    const hidden = new AbortController()
    const hide = (): void => void (document.hidden && hidden.abort())
    document.addEventListener('visibilitychange', hide)
    hide()
    await followPage(show, hidden.signal).catch(() => undefined)
    document.removeEventListener('visibilitychange', hide)
    for (let polls = 0; polls < POLLS && !document.hidden; polls++) {
      await poll()
      await pause()
    }
    for (let askedAtMs = Date.now(); document.hidden; await pause()) {
      if (Date.now() - askedAtMs < HIDDEN_POLL_MS) continue
      askedAtMs = Date.now()
      await poll()
    }
  }
}

/** The token is sent once it is known, and kept for this tab. */
async function signIn(form: HTMLFormElement): Promise<void> {
  const input = form.querySelector('input')
  form.addEventListener('submit', (event) => {
    event.preventDefault()
    storedToken.set(input?.value.trim() ?? '')
    void open()
  })
  const open = async (): Promise<void> => {
    const page = await askPage().catch(() => undefined)
    if (page === undefined) return say('This process does not answer.')
    if (page === null) {
      storedToken.forget()
      return say('This is not the token.')
    }
    const { head, body, title } = read(page)
    document.head.append(...head.querySelectorAll('[data-live]'))
    document.body.replaceWith(document.adoptNode(body))
    document.title = title
    start()
  }
  if (storedToken.get() !== null) await open()
}

function start(): void {
  draw(document)
  void follow()
}

const form = document.querySelector<HTMLFormElement>('#sign-in')
if (form === null) start()
else void signIn(form)
