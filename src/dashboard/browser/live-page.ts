/** Keeps the page up to date, and takes its verdict away as soon as it is not. */
import { element } from './element.ts'
import { patch } from './patch.ts'
import { askPage } from './server.ts'

const CHECK_MS = 250
/** A tab in the background asks rarely, and browsers may delay its timers by a minute. */
const TIMES = { visible: { pollMs: 2000, currentMs: 7000 }, hidden: { pollMs: 30_000, currentMs: 100_000 } }

const localTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'long' })

/** The wall clock goes on while a laptop sleeps. If it is set back, what came before counts as old. */
const ageOf = (atMs: number): number => Math.abs(Date.now() - atMs)

export class LivePage {
  /** When the page on display was asked for. Its answer may have been long on its way, so its arrival proves nothing. */
  #shownAtMs: number
  #askedAtMs: number
  #asked = 0
  #shown = 0
  #underWay = 0

  constructor(askedAtMs: number) {
    this.#shownAtMs = this.#askedAtMs = askedAtMs
  }

  follow(): void {
    document.documentElement.classList.add('live')
    const check = (): void => {
      const { pollMs, currentMs } = TIMES[document.visibilityState]
      // This does not wait for a request to fail, since a frozen process or a laptop's sleep fails none.
      if (ageOf(this.#shownAtMs) > currentMs) this.#showSilence()
      if (this.#underWay === 0 && ageOf(this.#askedAtMs) >= pollMs) void this.refresh()
    }
    setInterval(check, CHECK_MS)
    document.addEventListener('visibilitychange', check)
    check()
  }

  /** Never rejects. */
  async refresh(): Promise<void> {
    const [number, askedAtMs, { search }] = [++this.#asked, Date.now(), location]
    this.#askedAtMs = askedAtMs
    this.#underWay++
    const page = await askPage(search).catch(() => undefined)
    this.#underWay--
    // The login has ended, so the server has to say how to get in again.
    if (page === null) return location.reload()
    if (number < this.#shown || search !== location.search) return
    if (page === undefined) return this.#showSilence()
    if (isSameAnswer(page) || ageOf(askedAtMs) > TIMES[document.visibilityState].currentMs) return
    this.#shown = number
    this.#shownAtMs = askedAtMs
    show(page)
  }

  /** The last verdict may have been good, so it must not stay. */
  #showSilence(): void {
    const seconds = Math.round(ageOf(this.#shownAtMs) / 1000)
    const age = seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`
    element('.verdict').className = 'verdict quiet'
    element('.verdict strong').textContent = 'No answer'
    element('.verdict h1 span').textContent = `This page is ${age} old.`
    element('#dashboard').classList.add('stale')
    document.title = 'No answer from Mandate'
    const icon = element('#icon')
    if (icon.getAttribute('href') !== icon.dataset['stale'])
      icon.setAttribute('href', icon.dataset['stale'] ?? '')
  }
}

/** A cache that ignores `no-store` would otherwise keep an old page green. */
function isSameAnswer(page: Document): boolean {
  return element('#dashboard', page).dataset['at'] === element('#dashboard').dataset['at']
}

function show(page: Document): void {
  // The server writes exact times in UTC.
  for (const time of page.querySelectorAll('time'))
    time.title += `\n${localTime.format(new Date(time.dateTime))}`
  const focused = document.activeElement
  for (const part of ['#icon', '#about', '#dashboard']) patch(element(part), element(part, page))
  // An element loses the focus when its row moves.
  if (focused instanceof HTMLElement && focused !== document.activeElement)
    focused.focus({ preventScroll: true })
  document.title = page.title
}
