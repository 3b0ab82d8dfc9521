/** `/ui`, and the stream that keeps an open page up to date. */
import { EventStreams } from '../event-streams.ts'
import type { Answer } from '../http-server.ts'
import type { Route } from '../router.ts'
import { assetRoutes } from './assets.ts'
import { signInPage } from './page.ts'

const STREAMS = { max: 32, keepAliveMs: 15_000 }
/** The page is refreshed every second, because it shows running durations. */
const REFRESH_MS = 1000

export interface DashboardOptions {
  /** The command's name, which is included in its responses. */
  readonly command: string
  page(): Answer
  /** Called for a bug. */
  failed(error: unknown): void
}

export class Dashboard {
  readonly #options: DashboardOptions
  readonly #streams = new EventStreams(STREAMS)
  readonly #timer = setInterval(() => this.refresh(), REFRESH_MS).unref()
  readonly routes: ReadonlyMap<string, Route>
  /** Without the token, a browser gets a page that asks for it. */
  readonly withoutToken: ReadonlyMap<string, () => Answer> = new Map([...assetRoutes, ['/ui', signInPage]])

  constructor(options: DashboardOptions) {
    this.#options = options
    this.routes = new Map<string, Route>([
      ...assetRoutes,
      ['/ui', () => options.page()],
      ['/ui/events', (request) => this.#streams.answer(request, options.command, () => this.#state())],
    ])
  }

  /** Sends the current page to every open dashboard. */
  refresh(): void {
    if (this.#streams.count === 0) return
    try {
      this.#streams.send(this.#state())
    } catch (error) {
      // A bug in the dashboard must not end a leadership.
      this.#options.failed(error)
    }
  }

  close(): void {
    clearInterval(this.#timer)
    this.#streams.close()
  }

  #state(): object {
    return { page: this.#options.page().body }
  }
}
