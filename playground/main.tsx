/** Opens what the address names (a story, a shared run, or an election that runs), and files. */
import { render, type ComponentChild } from 'preact'
import { readRecording } from '../simulator/history/recording.ts'
import { decodeRun } from '../simulator/plan/run-link.ts'
import { App } from './page/app.tsx'
import { RecordingPage } from './page/recording.tsx'
import { stories } from './page/stories.ts'
import { Player } from './run/player.ts'
import { RecordedRun } from './run/recorded-run.ts'
import { createScenario, OPENS_AT_MS } from './run/scenario.ts'

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)').matches

async function playerOf(hash: string): Promise<Player> {
  const asked = new URLSearchParams(hash.slice(1))
  const run = asked.get('run')
  if (run !== null) {
    const { atMs, ...scenario } = await decodeRun(run)
    return new Player(scenario, atMs)
  }
  const story = stories.find(({ id }) => id === asked.get('story'))
  const player =
    story === undefined
      ? new Player(createScenario(), OPENS_AT_MS)
      : new Player(story.scenario(), story.fromMs, story)
  player.isPlaying = !prefersStill
  return player
}

function draw(page: ComponentChild): void {
  const root = document.querySelector('#root')
  if (root !== null) render(page, root)
}

function show(player: Player, problem: string | null = null): void {
  draw(<App player={player} problem={problem} onPlayer={show} onFile={(file) => void openRecording(file)} />)
}

/** `what`: the link or the file that did not open. */
async function showProblem(what: string, error: unknown): Promise<void> {
  const why = error instanceof Error ? error.message : String(error)
  show(await playerOf(''), `${what} does not open: ${why}. Ask for it again, or play with this run.`)
}

async function open(): Promise<void> {
  try {
    show(await playerOf(location.hash))
  } catch (error) {
    await showProblem('This link', error)
  }
}

async function openRecording(file: File): Promise<void> {
  try {
    const run = new RecordedRun(readRecording(await file.text()))
    // So that a link to the start page changes the address.
    history.replaceState(null, '', '#recording')
    draw(<RecordingPage run={run} onFile={(next) => void openRecording(next)} />)
  } catch (error) {
    await showProblem('This file', error)
  }
}

addEventListener('dragover', (event) => event.preventDefault())
addEventListener('drop', (event) => {
  event.preventDefault()
  const file = event.dataTransfer?.files[0]
  if (file !== undefined) void openRecording(file)
})
addEventListener('hashchange', () => void open())
void open()
