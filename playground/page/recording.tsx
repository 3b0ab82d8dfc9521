/** A failure of the whole stack: what happened until then, as it was recorded. */
import { useEffect } from 'preact/hooks'
import type { RecordedRun } from '../run/recorded-run.ts'
import { Ring } from '../view/ring.tsx'
import { TimeLine } from '../view/time-line.tsx'
import { Controls } from './controls.tsx'
import { Failure } from './failure.tsx'
import { useChanges, useFrames } from './frames.ts'
import { StoryList } from './guide.tsx'
import { Header } from './header.tsx'
import { listenToKeys } from './keys.ts'

interface OpenProps {
  readonly onFile: (file: File) => void
}

interface RecordingProps extends OpenProps {
  readonly run: RecordedRun
  readonly problem: string | null
}

export function RecordingPage({ run, problem, onFile }: RecordingProps) {
  return (
    <>
      <Header problem={problem} />
      <main>
        <RecordingStage run={run} />
        <aside>
          <StoryList current={undefined} />
        </aside>
        <div class="below">
          <OpenRecording onFile={onFile} />
        </div>
      </main>
    </>
  )
}

/** A file can be dropped anywhere on the page as well. */
export function OpenRecording({ onFile }: OpenProps) {
  return (
    <section class="legend">
      <h2>Watch a failure</h2>
      <p>
        When <code>mandate simulate</code> finds one, it writes a recording. Drop the file here, or choose it:
      </p>
      <input
        type="file"
        accept=".json"
        aria-label="Open a recording"
        onChange={({ currentTarget: { files } }) => files?.[0] !== undefined && onFile(files[0])}
      />
    </section>
  )
}

function RecordingStage({ run }: { readonly run: RecordedRun }) {
  useChanges(run)
  useFrames(run)
  useEffect(() => listenToKeys(run), [run])
  const { recording, spans, nowMs, endMs } = run
  const { protocol, seed, finding, actions, processes, fromMs } = recording
  return (
    <div class="stage" tabindex={-1}>
      <Failure playback={run} finding={finding} actions={actions} />
      <figure class="lane">
        <figcaption>
          <b>{`Seed ${seed} of ${protocol}`}</b>
          <span>{`The recording has the last ${((endMs - fromMs) / 1000).toFixed(1)} s.`}</span>
        </figcaption>
        <Ring
          label={`${processes.length} processes`}
          peers={run.peers()}
          messages={run.messages()}
          cuts={run.cuts()}
        />
        <TimeLine
          peers={processes}
          spans={spans}
          nowMs={nowMs}
          fromMs={fromMs}
          toMs={endMs}
          marks={[]}
          onSeek={(ms) => run.seek(ms)}
        />
      </figure>
      <Controls playback={run} />
    </div>
  )
}
