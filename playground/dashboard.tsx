/** The live part of `/ui`, the dashboard of `serve`, `run` and `peer`. It draws the cluster, and updates the page. */
import { render } from 'preact'
import type { Picture } from '../src/cli/http/dashboard/picture.ts'
import { lastHourOf, peersOf } from './dashboard/facts.ts'
import { HandOver } from './dashboard/hand-over.tsx'
import { askPage, followPage, storedToken } from './dashboard/server.ts'
import { Ring } from './view/ring.tsx'
import { TimeLine } from './view/time-line.tsx'

const PAUSE_MS = 1000
/** Before the next stream is tried, where none arrives. */
const POLLS = 20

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

const read = (html: string): Document => new DOMParser().parseFromString(html, 'text/html')

/** The server writes the tables, so the page and its updates look alike. */
function show(html: string): void {
  // An update would end the selection of a text that somebody copies.
  if (getSelection()?.isCollapsed === false) return say('Paused while text is selected.')
  say('')
  const page = read(html)
  const parts = [...page.querySelectorAll('[data-live]')]
  for (const [at, old] of document.querySelectorAll('[data-live]').entries())
    old.replaceWith(parts[at] ?? old)
  document.title = page.title
  draw(page)
}

async function poll(): Promise<void> {
  try {
    const page = await askPage()
    // The token was replaced, so the page asks for the new one.
    if (page === null) location.reload()
    else show(page)
  } catch {
    say('This process does not answer. The page shows its last answer.')
  }
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS))

/** While nobody looks, nothing is asked. */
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
    while (document.hidden) await pause()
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
    const { body, title } = read(page)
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
