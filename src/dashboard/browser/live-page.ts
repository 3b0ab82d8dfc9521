/** Keeps the page up to date, and takes its verdict away as soon as it is not. */
import { element } from './element.ts'
import { askPage, describeStatus, type PageAnswer } from './server.ts'
import { show, showDoubt, showUnwatched } from './show.ts'

const CHECK_MS = 250
/** A tab in the background asks rarely, and browsers may delay its timers by a minute. */
const TIMES = { visible: { pollMs: 2000, currentMs: 7000 }, hidden: { pollMs: 30_000, currentMs: 100_000 } }
const BACK_OFF_MAX_MS = 30_000
/** The page should return soon after a server that was down, or after its token has been renewed in another tab. */
const SHORT_BACK_OFF_MAX_MS = 5000
/** A reload that has not helped is not repeated before this. */
const RELOAD_PAUSE_MS = 60_000

/** The wall clock goes on while a laptop sleeps. If it is set back, what came before counts as old. */
const ageOf = (atMs: number): number => Math.abs(Date.now() - atMs)

export class LivePage {
  /** When the page on display was asked for. Its answer may have been long on its way, so its arrival proves nothing. */
  #shownAtMs: number
  #askedAtMs: number
  /** The answers that have not been the page since the last one that was. */
  #failures = 0
  #failure: Exclude<PageAnswer, { is: 'page' }> | undefined
  /** After a refusal, nothing is asked until then. */
  #quietUntilMs = 0
  #mayReloadAtMs = wasReloaded() ? Date.now() + RELOAD_PAUSE_MS : 0
  #underWay: Promise<void> | undefined
  #next: Promise<void> | undefined

  constructor(askedAtMs: number) {
    this.#shownAtMs = this.#askedAtMs = askedAtMs
  }

  follow(): void {
    setInterval(() => this.#check(), CHECK_MS)
    document.querySelector('#not-live')!.remove()
    document.documentElement.classList.add('live')
    document.addEventListener('visibilitychange', () => this.#check())
    this.#check()
  }

  /** Resolves once a page that was asked for after this call is on display, or has failed to come. Never rejects. */
  refresh(): Promise<void> {
    if (this.#underWay === undefined)
      return (this.#underWay = this.#ask().finally(() => (this.#underWay = undefined)))
    // Requests that overlapped would only slow each other down on a slow link.
    return (this.#next ??= this.#underWay.then(() => {
      this.#next = undefined
      return this.refresh()
    }))
  }

  #check(): void {
    this.#judge()
    if (this.#failure?.is === 'signed-out') return this.#signInAgain()
    const isDue = ageOf(this.#askedAtMs) >= TIMES[document.visibilityState].pollMs
    if (isDue && this.#underWay === undefined) void this.refresh()
  }

  /** The server knows the way to the login. In the background, it would disturb a login in another tab. */
  #signInAgain(): void {
    if (document.hidden || Date.now() < this.#mayReloadAtMs) return
    this.#mayReloadAtMs = Date.now() + RELOAD_PAUSE_MS
    location.reload()
  }

  async #ask(): Promise<void> {
    if (Date.now() < this.#quietUntilMs || this.#failure?.is === 'signed-out') return
    const askedAtMs = (this.#askedAtMs = Date.now())
    const answer = await askPage()
    if (answer.is !== 'page') this.#failed(answer)
    else if (isSameAnswer(answer.page) || ageOf(askedAtMs) > TIMES[document.visibilityState].currentMs)
      this.#failures++
    else {
      this.#failure = undefined
      this.#failures = this.#mayReloadAtMs = 0
      this.#shownAtMs = askedAtMs
      show(answer.page)
    }
    this.#judge()
  }

  #failed(answer: Exclude<PageAnswer, { is: 'page' }>): void {
    this.#failure = answer
    this.#failures++
    if (answer.is !== 'refusal') return
    const maxMs = answer.status === 401 || answer.status >= 500 ? SHORT_BACK_OFF_MAX_MS : BACK_OFF_MAX_MS
    const backOffMs = Math.min(maxMs, TIMES.visible.pollMs * 2 ** this.#failures)
    this.#quietUntilMs = Date.now() + Math.max(backOffMs, answer.retryAfterMs)
  }

  /** This does not wait for a request to fail, since a frozen process or a laptop's sleep fails none. */
  #judge(): void {
    const [failure, pageMs] = [this.#failure, ageOf(this.#shownAtMs)]
    const old = `This page is ${rough(pageMs)} old.`
    if (failure?.is === 'signed-out')
      return showDoubt('Signed out', 'Your login has ended. Reload the page to sign in.')
    if (failure?.is === 'redirect') {
      const detail = `A proxy has answered with a redirect, to its error page or to a login. ${old} It keeps asking.`
      return showDoubt('No answer', detail, { offersReload: true })
    }
    if (failure?.is === 'refusal' && failure.status === 401) {
      const detail = `Your login has ended. ${old} It comes back once you have signed in again, as in another tab.`
      return showDoubt('Signed out', detail, { offersReload: true })
    }
    if (failure?.is === 'refusal') {
      const again = `It asks again in ${rough(this.#quietUntilMs - Date.now())}.`
      const mayBeLogin = failure.status === 403
      const login = mayBeLogin ? ' Your login may have ended.' : ''
      const detail = `The server has answered with ${describeStatus(failure.status)}.${login} ${old} ${again}`
      return showDoubt(failure.status < 500 ? 'Refused' : 'No answer', detail, { offersReload: mayBeLogin })
    }
    const { currentMs } = TIMES[document.visibilityState]
    // A tab that returns from the background is old without any fault, and has only just asked.
    const isLate =
      this.#failures > 0 || (this.#underWay !== undefined && ageOf(this.#askedAtMs) > TIMES.visible.pollMs)
    if (failure !== undefined || (pageMs > currentMs && isLate)) return showDoubt('No answer', old)
    if (pageMs > currentMs) return showDoubt('One moment', old)

    // Problems stay until a newer reading clears them, but an old reading never proves that all is fine.
    if (!element('.verdict').classList.contains('good')) return
    // The server has held the request for a while, and has then written how old its reading was.
    const { age = 0, waited = 0 } = element('#dashboard').dataset
    const readingMs = pageMs - Number(waited) + Number(age)
    // The timers of a tab in the background may come too late to take the colour away.
    if (document.hidden) showUnwatched(Date.now() - readingMs)
    else if (readingMs > currentMs - CHECK_MS)
      showDoubt('One moment', `The store was last read ${rough(readingMs)} ago.`)
  }
}

/** A cache that ignores `no-store` would otherwise keep an old page green. */
function isSameAnswer(page: Document): boolean {
  return element('#dashboard', page).dataset['at'] === element('#dashboard').dataset['at']
}

function wasReloaded(): boolean {
  const [navigation] = performance.getEntriesByType('navigation')
  return navigation instanceof PerformanceNavigationTiming && navigation.type === 'reload'
}

function rough(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000))
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`
}
