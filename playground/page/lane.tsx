/** One engine: its ring, its state in words, and its time line. */
import { useEffect, useState } from 'preact/hooks'
import type { Lane } from '../run/history.ts'
import type { Player } from '../run/player.ts'
import { engineNames } from '../run/scenario.ts'
import { Ring } from '../view/ring.tsx'
import { TimeLine } from '../view/time-line.tsx'
import { lineOf, narrate } from './narrate.ts'
import { deedOf, loseMessage, press, toggleLink, type Tool } from './tools.tsx'

/** Messages are not drawn at a higher speed, because they could not be seen. */
const MESSAGES_SPEED_MAX = 0.6
/** It grows in steps, because everything on it has to be drawn again then. */
const TIME_LINE_MS = { least: 8000, step: 2000, most: 40_000 }

const STORY_HINT = { text: 'Finish the story first, or start a run without one.', ms: 4000 }

/** The claims that a slow clock breaks. */
const OUTLASTED = new Set(['withdrawn-is-over', 'freed-after-loss', 'valid-is-held'])

interface LaneProps {
  readonly lane: Lane
  readonly player: Player
  /** Null while a story runs, because a click would change it. */
  readonly tool: Tool | null
}

export function LaneView({ lane, player, tool }: LaneProps) {
  const { run, history } = lane
  const { currentSpeed, nowMs, seenMs } = player
  const peers = run.peers()
  const isSlow = currentSpeed <= MESSAGES_SPEED_MAX
  // It might give the answer away.
  const isAsked = (player.chapter?.questionAt(nowMs) ?? null) !== null
  const { least, step, most } = TIME_LINE_MS
  const toMs = Math.max(least, step * Math.ceil(seenMs / step))
  const name = engineNames[run.engine]
  const { text, isAlarming } = narrate(lane)
  const [hintsAtStory, hintAtStory] = useHint()
  const explainClick = ({ target }: MouseEvent): void => {
    if (tool === null && target instanceof Element && target.closest('.ring') !== null) hintAtStory()
  }
  return (
    <figure class="lane" onClick={explainClick}>
      <figcaption>
        <b>{player.scenario.modes === undefined ? name : `${name}, ${run.mode} mode`}</b>
        <span class={isAlarming ? 'alarming' : ''} aria-live={currentSpeed <= 1 ? 'polite' : 'off'}>
          {hintsAtStory ? STORY_HINT.text : isAsked ? '' : text}
        </span>
      </figcaption>
      <Ring
        label={`${peers.length} peers running ${name}`}
        peers={peers}
        messages={isSlow ? run.messages() : []}
        cuts={run.cuts()}
        resource={isSlow ? run.resourceFacts() : { ...run.resourceFacts(), writes: [] }}
        {...(tool === null
          ? {}
          : {
              deedOf: (peer) => deedOf(tool, player, peer),
              onPeer: (peer) => press(tool, player, run, peer),
              onLink: (pair) => toggleLink(player, pair),
              onMessage: (message) => loseMessage(player, run, message),
            })}
      />
      {run.engine === 'raft' && player.lanes.length === 1 && (
        <p class="roles">
          Raft’s own leader only <b>keeps the log</b>. That log says who is your <b>leader</b>, and who waits
          in line: <b>{lineOf(run)}</b>.
        </p>
      )}
      {peers.some(({ round }) => /^ballot \d{5}/.test(round)) && (
        <p class="roles">
          A peer stores only a ceiling for its ballots, in steps of 65,536. After a crash it goes on above
          that ceiling, so ballots jump.
        </p>
      )}
      <TimeLine
        peers={peers.map(({ id }) => id)}
        spans={history.spans
          .filter((span) => span.fromMs <= seenMs)
          .map((span) => ({ ...span, toMs: Math.min(span.toMs, seenMs) }))}
        marks={history.marks.filter(({ atMs }) => atMs <= seenMs)}
        nowMs={nowMs}
        fromMs={Math.max(0, Math.min(nowMs - 1000, toMs - most))}
        toMs={toMs}
        onSeek={(ms) => player.seek(ms)}
      />
      <Sums lane={lane} nowMs={nowMs} />
    </figure>
  )
}

/** Returns whether the hint is on display, and a function that shows it for a while. */
function useHint(): [isShown: boolean, show: () => void] {
  const [isShown, setShown] = useState(false)
  useEffect(() => {
    if (!isShown) return
    const timer = setTimeout(() => setShown(false), STORY_HINT.ms)
    return () => clearTimeout(timer)
  }, [isShown])
  return [isShown, () => setShown(true)]
}

/** The results so far. */
function Sums({ lane: { history, run }, nowMs }: { readonly lane: Lane; readonly nowMs: number }) {
  const late = history.marks.filter(({ atMs }) => atMs <= nowMs)
  const refused = late.filter(({ kind }) => kind === 'refused').length
  const overlapMs = history.overlapMs(nowMs)
  // The page reports two leaders elsewhere.
  const broken = run.broken.find(({ claim }) => claim !== 'exclusivity')
  return (
    <ul class="sums">
      <li class={overlapMs > 0 ? 'bad' : 'good'}>
        {overlapMs > 0 ? `more than one leader for ${(overlapMs / 1000).toFixed(2)} s` : 'never two leaders'}
      </li>
      <li class={late.some(({ kind }) => kind === 'harmful') ? 'bad' : ''}>
        {`old writes: ${refused} refused, ${late.length - refused} taken`}
      </li>
      {run.failure !== null && <li class="bad">{`The core failed: ${run.failure}`}</li>}
      {broken !== undefined && (
        <li class="bad" title={broken.message}>
          {OUTLASTED.has(broken.claim)
            ? 'a leader outlasted its lease'
            : `broken: ${broken.claim.replaceAll('-', ' ')}`}
        </li>
      )}
    </ul>
  )
}
