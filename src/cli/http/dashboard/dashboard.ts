/** `/ui`, and the stream that keeps an open page up to date. */
import { EventStreams } from '../event-streams.ts'
import type { Answer } from '../http-server.ts'
import type { Route } from '../router.ts'
import { assetRoutes } from './assets.ts'
import { signInPage } from './page.ts'

const STREAMS = { max: 32, keepAliveMs: 15_000 }
/** The page shows for how long something has lasted. */
const REFRESH_MS = 1000

export interface DashboardOptions {
  /** The name of the command, for its answers. */
  readonly command: string
  page(): Answer
  /** Called for a defect. */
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

  /** Sends the page to everybody who looks at it. */
  refresh(): void {
    if (this.#streams.count === 0) return
    try {
      this.#streams.send(this.#state())
    } catch (error) {
      // It must not end a leadership.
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
