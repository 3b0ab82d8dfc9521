/** Time: play, step, speed. */
import type { Playback } from '../run/playback.ts'
import { Icon } from './icon.tsx'
import { STEP_MS } from './keys.ts'

export function Controls({ playback }: { readonly playback: Playback }) {
  const { isPlaying, speed, nowMs, currentSpeed } = playback
  const setSpeed = (next: number | null): void => {
    playback.speed = next
    playback.changed()
  }
  return (
    <div class="controls">
      <div class="buttons">
        <button type="button" aria-label="To the start" onClick={() => playback.seek(0)}>
          <Icon name="again" />
        </button>
        <button type="button" aria-label="Step back" onClick={() => playback.seek(nowMs - STEP_MS)}>
          <Icon name="back" />
        </button>
        <button
          type="button"
          class="play"
          aria-label={isPlaying ? 'Pause' : 'Play'}
          onClick={() => playback.play()}
        >
          <Icon name={isPlaying ? 'pause' : 'play'} />
        </button>
        <button type="button" aria-label="Step forward" onClick={() => playback.seek(nowMs + STEP_MS)}>
          <Icon name="on" />
        </button>
        <span class="time">{(nowMs / 1000).toFixed(2)} s</span>
        {nowMs >= playback.endMs && <span>The run ends here: go back, or begin another one.</span>}
      </div>
      <label class="slider">
        <span>
          Speed <b>{speedText(currentSpeed)}</b>
        </span>
        <input
          type="range"
          min="-2"
          max="1"
          step="0.05"
          value={Math.log10(currentSpeed)}
          aria-valuetext={`${speedText(currentSpeed)} of real time`}
          onInput={({ currentTarget: { valueAsNumber } }) => setSpeed(10 ** valueAsNumber)}
        />
      </label>
      <label class="tick">
        <input
          type="checkbox"
          checked={speed === null}
          onChange={() => setSpeed(speed === null ? currentSpeed : null)}
        />
        <span>Slow down when something happens</span>
      </label>
    </div>
  )
}

function speedText(speed: number): string {
  if (speed > 0.3) return `${speed.toFixed(speed < 3 ? 1 : 0)} ×`
  return `1/${Math.round(1 / speed)}`
}
