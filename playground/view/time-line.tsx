/** A row for each peer, with the times when it led, was paused and was dead. A slider moves through time. */
import type { Mark, Span } from './facts.ts'
import { colourClass } from './peer.tsx'

const WIDTH = 1000
/** The time between two lines. */
const TICK_MS = 1000
const ROW = 12

export interface TimeLineProps {
  readonly peers: readonly string[]
  readonly spans: readonly Span[]
  readonly marks: readonly Mark[]
  readonly nowMs: number
  /** The shown range of time. */
  readonly fromMs: number
  readonly toMs: number
  /** Absent: there is no slider. */
  readonly onSeek?: ((ms: number) => void) | undefined
}

export function TimeLine(props: TimeLineProps) {
  const { peers, spans, marks, nowMs, fromMs, toMs, onSeek } = props
  const x = (ms: number): number => (WIDTH * Math.max(0, ms - fromMs)) / (toMs - fromMs)
  const height = ROW * peers.length
  return (
    <div class="time-line">
      <ol aria-hidden="true">
        {peers.map((id) => (
          <li key={id}>
            <bdi>{id}</bdi>
          </li>
        ))}
      </ol>
      <div class="rows">
        <svg viewBox={`0 0 ${WIDTH} ${height}`} preserveAspectRatio="none" aria-hidden="true">
          {peers.map((id, row) => (
            <line key={id} class="row" x2={WIDTH} y1={ROW * (row + 0.5)} y2={ROW * (row + 0.5)} />
          ))}
          {Array.from({ length: Math.floor(toMs / TICK_MS) }, (_, tick) => (
            <line key={tick} class="tick-line" x1={x(TICK_MS * tick)} x2={x(TICK_MS * tick)} y2={height} />
          ))}
          {spans.map(({ peer, kind, colour, ...span }) => (
            <rect
              key={`${peer} ${kind} ${span.fromMs}`}
              class={`${kind} ${colourClass(colour)} ${span.fromMs > nowMs ? 'ahead' : ''}`}
              x={x(span.fromMs)}
              y={ROW * peer + (kind === 'leads' ? 1.5 : 4.5)}
              width={Math.max(1, x(span.toMs) - x(span.fromMs))}
              height={kind === 'leads' ? ROW - 3 : ROW - 9}
            />
          ))}
          {marks.map(({ peer, kind, atMs }) => (
            <rect
              key={`${peer} ${atMs}`}
              class={kind}
              x={x(atMs) - 1}
              y={ROW * peer}
              width="2"
              height={ROW}
            />
          ))}
          <line class="now" x1={x(nowMs)} x2={x(nowMs)} y2={height} />
        </svg>
        {onSeek !== undefined && (
          <input
            type="range"
            aria-label="Time"
            aria-valuetext={`${(nowMs / 1000).toFixed(2)} seconds`}
            min={fromMs}
            max={toMs}
            step="10"
            value={nowMs}
            onInput={(event) => onSeek(Number(event.currentTarget.value))}
          />
        )}
      </div>
    </div>
  )
}
