/** Opens what the address names (a story, a shared run, or an election that runs), and files. */
import { render, type ComponentChild } from 'preact'
import { readRecording } from '../simulator/history/recording.ts'
import { decodeRun } from '../simulator/plan/run-link.ts'
import { App } from './page/app.tsx'
import { Header } from './page/header.tsx'
import { focusStage } from './page/keys.ts'
import { RecordingPage } from './page/recording.tsx'
import { stories } from './page/stories.ts'
import { Player } from './run/player.ts'
import { RecordedRun } from './run/recorded-run.ts'
import { createScenario, OPENS_AT_MS } from './run/scenario.ts'

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)').matches

/** The range of the slider. */
const SPEEDS = { least: 0.01, most: 10 }

type Page = (problem: string | null) => ComponentChild

/** Kept, so that a file that does not open leaves the run as it is. */
let page: Page = () => null
/** The page of each entry in the browser's history, by its state. Back needs it for a run that has no address. */
const visited = new Map<unknown, Page>()

/** @throws if the link is damaged */
async function playerOf(hash: string): Promise<Player> {
  // A link that was copied from a sentence may end with its punctuation.
  const asked = new URLSearchParams(hash.slice(1).replace(/[^\w-]+$/, ''))
  const player = await runOf(asked)
  const speed = Number(asked.get('speed'))
  if (speed >= SPEEDS.least && speed <= SPEEDS.most) player.speed = speed
  return player
}

async function runOf(asked: URLSearchParams): Promise<Player> {
  const run = asked.get('run')
  if (run !== null) {
    const { atMs, ...scenario } = await decodeRun(run)
    return new Player(scenario, atMs)
  }
  const story = stories.find(({ id }) => id === asked.get('story'))
  if (story === undefined && asked.has('story')) throw new RangeError('there is no such story')
  const player =
    story === undefined
      ? new Player(createScenario(), OPENS_AT_MS)
      : new Player(story.scenario(), Number(asked.get('at')) || story.fromMs, story)
  player.isPlaying = !prefersStill && !asked.has('at')
  return player
}

function draw(problem: string | null = null): void {
  const root = document.querySelector('#root')
  if (root !== null) render(page(problem), root)
}

function turnTo(next: Page): void {
  // States outlive a reload, so a counter would give two entries the same one.
  if (history.state === null) history.replaceState(Math.random(), '')
  visited.set(history.state, next)
  page = next
  draw()
}

function show(player: Player): void {
  let { scenario } = player
  player.onChange(() => {
    if (player.scenario !== scenario) forgetAddress()
    scenario = player.scenario
    // A message about a file or a link has been read by the time that the visitor does something else.
    draw()
  })
  turnTo((problem) => <App player={player} problem={problem} onPlayer={begin} onFile={onFile} />)
}

function begin(player: Player): void {
  forgetAddress()
  show(player)
}

/** Once the run has changed, its address would bring back the old one. */
function forgetAddress(): void {
  history.replaceState(history.state, '', '#')
}

async function open(): Promise<void> {
  const known = visited.get(history.state)
  // A link to the present address may keep the state of its entry, but asks for a new beginning.
  if (known !== undefined && known !== page) return turnTo(known)
  const player = await playerOf(location.hash).catch(() => undefined)
  show(player ?? (await playerOf('')))
  if (player === undefined)
    draw(
      'This link does not open, because it is damaged or cut off. Ask for it again, or play with this run.',
    )
  else if (player.chapter !== null) focusStage()
  scrollTo(0, 0)
}

async function openRecording(file: File): Promise<void> {
  try {
    const run = new RecordedRun(readRecording(await file.text()))
    // An entry of its own, so that Back returns to the visitor's run.
    history.pushState(null, '', '#')
    run.onChange(() => draw())
    turnTo((problem) => <RecordingPage run={run} problem={problem} onFile={onFile} />)
  } catch {
    draw('This file does not open, because it is not a recording of “mandate simulate”.')
  }
  scrollTo(0, 0)
}

function onFile(file: File): void {
  void openRecording(file)
}

function start(): void {
  addEventListener('dragover', (event) => event.preventDefault())
  addEventListener('drop', (event) => {
    event.preventDefault()
    const file = event.dataTransfer?.files[0]
    if (file !== undefined) onFile(file)
  })
  // Unlike `hashchange`, this also comes for a link to the present address.
  addEventListener('popstate', () => void open())
  void open()
}

// Without this method the engines throw in the middle of a run, which would look like a crashed peer.
// It is the newest feature that they use, so a browser that has it has the others too.
if ('getOrInsertComputed' in Map.prototype) start()
else {
  page = (problem) => <Header problem={problem} />
  draw(
    'This browser is too old for the playground, which needs Chrome 145, Firefox 144 or another browser as recent.',
  )
}
