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
  /** Why the link did not open. */
  readonly problem: string | null
  readonly onPlayer: (player: Player) => void
  readonly onFile: (file: File) => void
}

export function App({ player, problem, onPlayer, onFile }: AppProps) {
  useChanges(player)
  useEffect(() => listenToKeys(player), [player])
  useEffect(() => {
    const { chapter } = player
    document.title = `${chapter === null ? '' : `${chapter.story.title} · `}Mandate playground`
  }, [player])
  const begin = (scenario: Scenario): void => {
    const next = new Player(scenario, OPENS_AT_MS)
    next.play(true)
    onPlayer(next)
  }
  return (
    <>
      <Header problem={problem}>
        <Share player={player} />
      </Header>
      <main>
        <Stage player={player} onPlayer={onPlayer} />
        <aside>
          <StoryList current={player.chapter?.story.id} />
          <SetUp player={player} onScenario={begin} />
          <Network player={player} />
        </aside>
        <div class="below">
          <Legend />
          <OpenRecording onFile={onFile} />
        </div>
      </main>
    </>
  )
}

/** All that moves. */
function Stage({ player, onPlayer }: Pick<AppProps, 'player' | 'onPlayer'>) {
  const [tool, setTool] = useState<Tool>('kill')
  useFrames(player)
  const { chapter, lanes, scenario } = player
  const leave = (): void => {
    // The address would bring the story back.
    history.replaceState(null, '', '#')
    onPlayer(new Player(scenario, player.nowMs))
  }
  return (
    <div class="stage">
      {chapter !== null ? (
        <Guide player={player} chapter={chapter} onLeave={leave} />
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

function Share({ player }: { readonly player: Player }) {
  const [isCopied, setCopied] = useState(false)
  const share = async (): Promise<void> => {
    const { scenario, nowMs } = player
    history.replaceState(null, '', `#run=${await encodeRun({ ...scenario, atMs: nowMs })}`)
    // Not every browser lets a page write there. The address bar has the link as well.
    await navigator.clipboard?.writeText(location.href).catch(() => undefined)
    setCopied(true)
    setTimeout(() => setCopied(false), 2000)
  }
  return (
    <button type="button" class="share" onClick={() => void share()}>
      <Icon name="link" />
      <span aria-live="polite">{isCopied ? 'Link copied' : 'Share this moment'}</span>
    </button>
  )
}

function Legend() {
  return (
    <section class="legend">
      <h2>What you see</h2>
      <dl>
        <dt class="lease" />
        <dd>The lease of a leader. It drains unless a majority renews it.</dd>
        <dt class="token" />
        <dd>A token and its colour: one leadership. Each has a higher token than the one before.</dd>
        <dt class="question" />
        <dd>A question to another peer, such as a request for a vote. A tick or a cross is the answer.</dd>
        <dt class="write" />
        <dd>The leader writes to a resource, and shows its token.</dd>
      </dl>
      <p>
        A click on a link cuts it. A click on a message loses it. Space plays and stops, the arrow keys step.
      </p>
    </section>
  )
}
