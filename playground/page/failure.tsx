/** The violation that a simulation found in this run, and the faults before it. */
import type { Finding } from '../../simulator/plan/run-link.ts'
import type { Line } from '../../simulator/sweep/summary.ts'
import type { Playback } from '../run/playback.ts'
import { withShortNumbers } from './narrate.ts'

/** A line is seen so much before it happens. */
const AHEAD_MS = 50

interface FailureProps {
  readonly playback: Playback
  readonly finding: Finding
  /** What was done to the peers. */
  readonly actions: readonly Line[]
}

export function Failure({ playback, finding, actions }: FailureProps) {
  const { claim, message, atMs } = finding
  const faults = actions.filter((line) => line.atMs <= atMs)
  const lines = [...faults, { atMs, actor: '', text: `breaks ${claim}` }]
  return (
    <section class="failure">
      <h1>{`This run breaks “${claim}”`}</h1>
      <p>{withShortNumbers(message)}</p>
      <ol>
        {lines.map((line, at) => (
          <li key={at}>
            <button
              type="button"
              onClick={() => playback.seek(line.atMs - AHEAD_MS)}
            >{`${(line.atMs / 1000).toFixed(3)} s`}</button>
            {` ${line.actor} ${withShortNumbers(line.text)}`}
          </li>
        ))}
      </ol>
    </section>
  )
}
