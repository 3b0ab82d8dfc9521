import { useEffect, useState } from 'preact/hooks'
import { lineOfAction } from '../../simulator/sweep/event-line.ts'
import { encodeRun } from '../../simulator/plan/run-link.ts'
import { Player } from '../run/player.ts'
import { OPENS_AT_MS, type Scenario } from '../run/scenario.ts'
import { Controls } from './controls.tsx'
import { Failure } from './failure.tsx'
import { useChanges, useFrames } from './frames.ts'
import { Guide, StoryList } from './guide.tsx'
import { Header } from './header.tsx'
import { Icon } from './icon.tsx'
import { listenToKeys } from './keys.ts'
import { LaneView } from './lane.tsx'
import { Network } from './network.tsx'
import { Opening } from './opening.tsx'
import { OpenRecording } from './recording.tsx'
import { SetUp } from './set-up.tsx'
import { Tools, type Tool } from './tools.tsx'

interface AppProps {
  readonly player: Player
  /** Why a link or a file did not open. */
  readonly problem: string | null
  readonly onPlayer: (player: Player) => void
  readonly onFile: (file: File) => void
}

export function App({ player, problem, onPlayer, onFile }: AppProps) {
  useChanges(player)
  useEffect(() => listenToKeys(player), [player])
  const { chapter } = player
  useEffect(() => {
    document.title = `${chapter === null ? '' : `${chapter.story.title} · `}Mandate playground`
  }, [chapter])
  const begin = (scenario: Scenario): void => {
    const next = new Player(scenario, OPENS_AT_MS)
    next.play(true)
    onPlayer(next)
  }
  return (
    <>
      <Header problem={problem} onLeave={() => putInAddress(player)}>
        <Share player={player} />
      </Header>
      <main>
        <Stage player={player} />
        <aside>
          <StoryList current={player.chapter?.story.id} />
          <SetUp player={player} onScenario={begin} />
          <Network player={player} />
        </aside>
        <div class="below">
          <Legend isStory={chapter !== null} />
          <OpenRecording onFile={onFile} />
        </div>
      </main>
    </>
  )
}

/** All that moves. */
function Stage({ player }: Pick<AppProps, 'player'>) {
  const [tool, setTool] = useState<Tool>('kill')
  useFrames(player)
  const { chapter, lanes, scenario } = player
  return (
    <div class="stage" tabindex={-1}>
      {chapter !== null ? (
        <Guide player={player} chapter={chapter} />
      ) : scenario.finding !== undefined ? (
        <Failure
          playback={player}
          finding={scenario.finding}
          actions={scenario.plan.actions.map(lineOfAction)}
        />
      ) : (
        <Opening player={player} />
      )}
      {chapter === null && <Tools tool={tool} onTool={setTool} />}
      <div class={`lanes of-${lanes.length}`}>
        {lanes.map((lane, at) => (
          <LaneView key={at} lane={lane} player={player} tool={chapter === null ? tool : null} />
        ))}
      </div>
      <Controls playback={player} />
    </div>
  )
}

/** Makes the address name this moment, for a shared link and for the browser's Back. */
async function putInAddress(player: Player): Promise<void> {
  const { scenario, nowMs, chapter, speed } = player
  const link =
    chapter === null
      ? `#run=${await encodeRun({ ...scenario, atMs: nowMs })}`
      : `#story=${chapter.story.id}&at=${Math.ceil(nowMs)}`
  history.replaceState(history.state, '', speed === null ? link : `${link}&speed=${speed.toPrecision(3)}`)
}

function Share({ player }: { readonly player: Player }) {
  const [result, setResult] = useState<string | null>(null)
  const share = async (): Promise<void> => {
    await putInAddress(player)
    try {
      await navigator.clipboard.writeText(location.href)
      setResult('Link copied')
    } catch {
      setResult('Copy the address bar')
    }
    setTimeout(() => setResult(null), 3000)
  }
  return (
    <button type="button" class="share" onClick={() => void share()}>
      <Icon name="link" />
      <span aria-live="polite">{result ?? 'Share this moment'}</span>
    </button>
  )
}

function Legend({ isStory }: { readonly isStory: boolean }) {
  return (
    <section class="legend">
      <h2>What you see</h2>
      <dl>
        <dt class="lease" />
        <dd>The lease of a leader. It drains unless a majority renews it.</dd>
        <dt class="token" />
        <dd>
          A token and its colour: one leadership. Each has a higher token than the one before. The classic
          bully has ranks instead: 2.3 is epoch 2 of p3.
        </dd>
        <dt class="question" />
        <dd>A question to another peer, such as a request for a vote. A tick or a cross is the answer.</dd>
        <dt class="news" />
        <dd>News, such as an entry of the log. The smaller dots are heartbeats and renewals.</dd>
        <dt class="write" />
        <dd>The leader writes to a resource, and shows its token.</dd>
        <dt class="mark" />
        <dd>On the time line, a write by a peer that no longer leads.</dd>
      </dl>
      <p>
        Space plays and stops, and the arrow keys step.{' '}
        {isStory
          ? 'Once you leave the story, you can click on peers, links and messages.'
          : 'A click on a link cuts it. To lose a message, stop the run, step until its dot appears, and click it.'}
      </p>
    </section>
  )
}
