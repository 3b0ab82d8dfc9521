/** The processes of one incident: its replicas, and the readers whose verdicts must agree with what really happens. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, vi } from 'vitest'
import { Mandate, Stage, until } from '../../cli/processes.ts'

const REPLICA = fileURLToPath(new URL('./replica.mjs', import.meta.url))
const READER = fileURLToPath(new URL('./application.ts', import.meta.url))
const APP = fileURLToPath(new URL('../../dashboard/app.mjs', import.meta.url))
/** Consul's shortest, and long enough for a busy machine. */
const LEASE_MS = 10_000

/** `expect.poll` cannot tell concurrent tests apart. */
export function eventually<T>(check: () => Promise<T>): Promise<T> {
  return vi.waitFor(check, { timeout: 120_000, interval: 500 })
}

export interface IncidentStore {
  /** The variables of replicas and of `mandate job`. */
  readonly app: NodeJS.ProcessEnv
  /** The variables of `status` and of observers, with the least permissions that the manual names. */
  readonly reader: NodeJS.ProcessEnv
  /** Replaces `reader` for the election `outbox`, if the store can limit permissions to that name alone. */
  readonly outboxReader?: NodeJS.ProcessEnv
  readonly canList: boolean
  /** An embedded cluster is never empty, because it has peers and no prefix. */
  readonly hasPeers?: true
  /** Takes the store away, and brings it back with its data. */
  readonly outage: { begin(): Promise<unknown> | void; end(): Promise<unknown> | void }
  /** Gives the replicas a sign of lost data. @default that outage */
  loseData?(): Promise<unknown>
  /** The exit code of `status` during that outage. @default 69 */
  readonly outageCode?: number
  close(): Promise<void>
}

export type Part = 'election' | 'job' | 'endless job' | 'long lease' | 'spread' | 'application' | DeafPart
/** Work whose first call ignores its signal until the replica is repaired. */
type DeafPart = 'deaf election' | 'deaf job' | 'deaf key' | 'deaf list'

/** A name in the store, a title, and a story. No name begins with another. */
export type Row = readonly [string, string, (scene: Scene) => Promise<void>]

export interface Truth {
  /** The sentences of `status` and of the dashboard, in their order. */
  readonly problems: readonly RegExp[]
  /** What the metrics say is not fine, sorted. */
  readonly signs: readonly string[]
}

export const FINE: Truth = { problems: [], signs: [] }

export const repair = (replica: Mandate): unknown => replica.process.stdin?.write('\n')

export class Observer {
  readonly #process: Mandate

  constructor(stage: Stage, store: IncidentStore, ...name: string[]) {
    this.#process = stage.start(
      ['serve', ...name, '--observe', '--http', '127.0.0.1:0', '--json'],
      store.reader,
    )
  }

  get(path: string): Promise<string> {
    return get(this.#process, path)
  }

  async verdictOn(name: string): Promise<{ readonly problems: string[]; readonly signs: string[] }> {
    const [page, metrics] = await Promise.all([this.get('/ui'), this.get('/metrics')])
    return { problems: problemsOn(page, name), signs: signsIn(metrics, name) }
  }

  /** Waits until its verdict on `name` matches this truth. */
  tells(name: string, { problems, signs }: Truth): Promise<void> {
    return eventually(async () =>
      expect(await this.verdictOn(name)).toEqual({ problems: matching(problems), signs }),
    )
  }
}

/** Reads through `mandate/dashboard`. One process serves all incidents, so it stays connected like a real one. */
export class ReadingApplication {
  readonly #process: Mandate

  constructor(stage: Stage, store: IncidentStore) {
    this.#process = new Mandate([], store.reader, stage.folder, { program: READER })
    stage.track(this.#process.pid)
  }

  /** The page answers at once, so it is asked until it has caught up with the truth. */
  async verdictsOn(name: string, { problems }: Truth): Promise<Record<'mounted' | 'readStatus', string[]>> {
    const [mounted, status] = await Promise.all([
      eventually(async () => {
        const shown = problemsOn(await get(this.#process, `/${name}/ui`), name)
        expect(shown, 'mounted').toEqual(matching(problems))
        return shown
      }),
      get(this.#process, `/${name}`),
    ])
    return { mounted, readStatus: descriptionsIn(status) }
  }
}

export interface SharedReaders {
  /** Undefined if the store cannot list what it holds. */
  readonly wholeStore: Observer | undefined
  readonly application: ReadingApplication
}

export class Scene {
  readonly name: string
  readonly #store: IncidentStore
  readonly #stage = new Stage()
  readonly #replicas = new Stage()
  readonly #started: Mandate[] = []
  /** The pages of the candidates, by their id. Such a process adds what it knows of its own election to a reading. */
  readonly #ownPages = new Map<string, () => Promise<string>>()
  observer: Observer
  readonly #wholeStore: Observer | undefined
  readonly #application: ReadingApplication

  constructor(name: string, store: IncidentStore, { wholeStore, application }: SharedReaders) {
    this.name = name
    this.#store = store
    this.#wholeStore = wholeStore
    this.#application = application
    this.#replicas.program = REPLICA
    this.observer = new Observer(this.#stage, store, name)
  }

  /** A database allows each id only once, whatever the election. */
  replica(id: string, parts: readonly Part[], broken: readonly Part[] = []): Mandate {
    const { app } = this.#store
    const replica = this.#replicas.start(
      [JSON.stringify({ name: this.name, id, leaseMs: LEASE_MS, parts, broken })],
      app,
    )
    this.#started.push(replica)
    return replica
  }

  /** Starts a `mandate` command with the application's permissions. */
  mandate(...args: string[]): Mandate {
    const command = this.#stage.start(args, this.#store.app)
    this.#started.push(command)
    return command
  }

  /** Starts an application that mounts the dashboard of this name, and returns what its operator can do. */
  async mountDashboard() {
    const app = new Mandate(['express', this.name], this.#store.app, this.folder, { program: APP })
    this.#stage.track(app.pid)
    this.#started.push(app)
    await until(
      () => app.stdout.includes('\n'),
      'the address',
      () => app.stderr,
    )
    return operatorAt(`${app.stdout.trim()}/admin/mandate`, { cookie: 'user=ada' })
  }

  /** Starts `mandate run` for this name. Its own `/ui` is one of the readers until it ends. */
  async runWithPage(id: string, ...command: string[]) {
    const [token, file] = ['the-token-of-the-operator', join(this.folder, 'token')]
    writeFileSync(file, token)
    const flags = ['--lease', `${LEASE_MS}ms`, '--http', '127.0.0.1:0', '--http-operator-token-file', file]
    const run = this.mandate('run', this.name, '--id', id, ...flags, '--', ...command)
    const url = (): string | undefined => /answering on (http:[/\d.:]+)/.exec(run.stderr)?.[1]
    await until(
      () => url() !== undefined,
      'the address',
      () => run.stderr,
    )
    const operator = operatorAt(`${url()}/ui`, { authorization: `Bearer ${token}` })
    this.#ownPages.set(id, operator.page)
    void run.ended.then(() => this.#ownPages.delete(id))
    return { run, ...operator }
  }

  /** The new one knows only what is in the store. */
  replaceObserver(): void {
    this.observer = new Observer(this.#stage, this.#store, this.name)
  }

  get hasPeers(): boolean {
    return this.#store.hasPeers === true
  }

  get folder(): string {
    return this.#stage.folder
  }

  /** What the replicas have logged, to explain a failed test. */
  get logs(): string {
    return this.#started.map(({ stderr }) => stderr).join('\n')
  }

  /** Waits until the observer's metrics contain this text. */
  exports(text: string): Promise<void> {
    return eventually(async () => expect(await this.observer.get('/metrics')).toContain(text))
  }

  /** Runs `mandate job` as soon as a replica has stored the job. */
  async job(action: string, exitCode: number): Promise<void> {
    const { name } = this
    await this.exports(`job_name="${name}-report"`)
    const { code, stderr } = await this.#stage.finish(
      ['job', action, name, `${name}-report`],
      this.#store.app,
    )
    expect(code, stderr).toBe(exitCode)
  }

  status(...args: string[]): ReturnType<Stage['finish']> {
    return this.#stage.finish(['status', ...args, '--check', '--json'], this.#store.reader)
  }

  /** Waits until every reader reports this truth, in the same words. */
  async expect(truth: Truth, { needsName = false } = {}): Promise<void> {
    const wholeStore = needsName ? undefined : this.#wholeStore
    await this.observer.tells(this.name, truth)
    await wholeStore?.tells(this.name, truth)
    await this.#allTell(truth, { observer: this.observer, wholeStore })
  }

  /** Waits until readers with this lease show the wait after lost data, but do not count it as a problem. */
  async expectWaitOf(lease: string): Promise<void> {
    const url = this.#store.reader['MANDATE_BACKEND']!
    const reader = {
      ...this.#store.reader,
      MANDATE_BACKEND: `${url}${url.includes('?') ? '&' : '?'}lease=${lease}`,
    }
    const observer = new Observer(this.#stage, { ...this.#store, reader }, this.name)
    const { stdout } = await this.#stage.finish(['status', this.name, '--json'], reader)
    expect(JSON.parse(stdout)).toMatchObject({ problems: [], heldBackUntil: expect.any(Number) as unknown })
    await eventually(async () =>
      expect(await observer.get('/ui')).toMatch(/data-key="wait">[^<]* until [^<]* UTC/),
    )
    await observer.tells(this.name, FINE)
  }

  /** For a truth that only the named observer can know. The other readers must find nothing wrong. */
  async expectOfNamedObserver(truth: Truth): Promise<void> {
    await this.observer.tells(this.name, truth)
    await this.#wholeStore?.tells(this.name, FINE)
    await this.#allTell(FINE, { wholeStore: this.#wholeStore })
  }

  /** A fresh `status --check` has to match the truth, and the other readers have to repeat its sentences. */
  #allTell(truth: Truth, observers: Readonly<Record<string, Observer | undefined>>): Promise<void> {
    const { name } = this
    const { problems } = truth
    return eventually(async () => {
      const [{ code, stdout, stderr }, ofApplication] = await Promise.all([
        this.status(name),
        this.#application.verdictsOn(name, truth),
      ])
      expect(code, stdout + stderr).toBe(problems.length === 0 ? 0 : 1)
      const sentences = descriptionsIn(stdout)
      expect(sentences).toEqual(matching(problems))
      const verdicts = new Map(Object.entries(ofApplication))
      for (const [reader, observer] of Object.entries(observers))
        if (observer !== undefined) verdicts.set(reader, problemsOn(await observer.get('/ui'), name))
      for (const [id, page] of this.#ownPages) verdicts.set(id, problemsOn(await page(), name))
      for (const [reader, verdict] of verdicts)
        expect(verdict.map(withoutDurations), reader).toEqual(sentences.map(withoutDurations))
    })
  }

  /** The replicas keep running, so that the whole store can be checked at the end. */
  stopReaders(): Promise<void> {
    return this.#stage.close()
  }

  async close(): Promise<void> {
    await Promise.all([this.#stage.close(), this.#replicas.close()])
  }
}

/** What an operator with this login can do on a dashboard. */
function operatorAt(url: string, login: Readonly<Record<string, string>>) {
  const headers = { ...login, 'x-requested-with': 'test' }
  const page = async (): Promise<string> => (await fetch(url, { headers })).text()
  return {
    page,
    shows: (verdict: string) => eventually(async () => expect(await page()).toContain(`<title>${verdict}`)),
    press: (label: string, subject = '') =>
      eventually(async () => {
        const button = new RegExp(`data-key="([^"]*)" aria-label="${label}: ${subject}`)
        const [, query = ''] = button.exec(await page()) ?? []
        const answer = await fetch(`${url}?${textOf(query)}`, { method: 'POST', headers })
        expect(answer.status, await answer.text()).toBe(200)
      }),
  }
}

async function get(server: Mandate, path: string): Promise<string> {
  await until(
    () => server.stdout.includes('\n'),
    'the address',
    () => server.stderr,
  )
  const { url } = JSON.parse(server.stdout) as { readonly url: string }
  return (await fetch(url + path)).text()
}

/** With a database, the page of an observer also covers the other incidents. */
function problemsOn(page: string, name: string): string[] {
  if (page.includes('<title>One moment')) return ['not read yet']
  // A long problem is folded.
  return [...page.matchAll(/<li [^>]*>(<p>.*?<\/p>|<details class="long">.*?<\/details>)/g)]
    .map(([, html = '']) => textOf(html))
    .filter(
      (text) =>
        text.includes(`'${name}`) || /^(Cannot read|The cluster|The store|The peers|No peer)/.test(text),
    )
}

function descriptionsIn(json: string): string[] {
  const { problems } = JSON.parse(json) as { readonly problems: readonly { readonly description: string }[] }
  return problems.map(({ description }) => description)
}

/** The readers do not read at the same moment. */
function withoutDurations(sentence: string): string {
  return sentence.replaceAll(/[\d.]+ (ms|s|min)\b/g, 'a while')
}

function matching(patterns: readonly RegExp[]): unknown[] {
  return patterns.map((pattern) => expect.stringMatching(pattern) as unknown)
}

function textOf(html: string): string {
  return html
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
    .replaceAll('\u00A0', ' ')
}

function signsIn(metrics: string, name: string): string[] {
  const lines = metrics
    .split('\n')
    .filter(
      (line) =>
        new RegExp(`="${name}(\\.(loop|keys|job|spread|lock)\\.[\\w.-]+)?"`).test(line) &&
        line.endsWith(' 1'),
    )
  const signs = lines.flatMap((line) => {
    const [, kind, state] =
      /^mandate_(job|spread|election)_(?:health|state)\{.*state="(\w+)"/.exec(line) ?? []
    if (state !== undefined) return state === 'fine' || state === 'led' ? [] : `${kind} ${state}`
    if (line.startsWith('mandate_election_crash_looping')) return 'crash loop'
    if (line.startsWith('mandate_election_work_stuck')) return 'work stuck'
    const [, replica, error] =
      /^mandate_election_work_failing\{.*replica="(.*)",error="(.*)"/.exec(line) ?? []
    return replica === undefined ? [] : `work failing on ${replica}: ${error}`
  })
  if (!/^mandate_observer_up.* 1$/m.test(metrics)) return ['blind']
  if (/^mandate_store_held_back_seconds/m.test(metrics)) signs.push('held back')
  // Failing work has short leaderships, and between two of them the election is vacant.
  const isFailing = signs.some((sign) => sign.startsWith('work failing'))
  return signs.filter((sign) => !isFailing || !['election vacant', 'crash loop'].includes(sign)).toSorted()
}
