/** Time that can be played, stopped and gone back to. */
import type { MessageFacts } from '../view/facts.ts'

/** `busy` applies while requests and answers travel, and `calm` while peers only wait. */
const SPEEDS = { busy: 0.06, calm: 0.25 }

/** Slow enough for these messages to be read. */
export function speedFor(messages: readonly MessageFacts[]): number {
  const isBusy = messages.some(({ tone, isLost }) => tone !== 'routine' && !isLost)
  return isBusy ? SPEEDS.busy : SPEEDS.calm
}

export abstract class Playback {
  isPlaying = false
  /** Virtual ms in a real ms; null: as it suits what happens. */
  speed: number | null = null
  readonly #listeners = new Set<() => void>()

  abstract get nowMs(): number
  abstract get endMs(): number
  /** The speed that suits what happens. */
  protected abstract get fittingSpeed(): number
  abstract goTo(ms: number): void

  /** Playing stops here by itself. */
  protected get stopMs(): number {
    return this.endMs
  }

  get currentSpeed(): number {
    return this.speed ?? this.fittingSpeed
  }

  /** @returns what ends it */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  changed(): void {
    for (const listener of this.#listeners) listener()
  }

  play(isPlaying = !this.isPlaying): void {
    this.isPlaying = isPlaying
    this.changed()
  }

  /** Shows a moment, and stops there. */
  seek(ms: number): void {
    this.goTo(ms)
    this.play(false)
  }

  /** One frame. One more may come after the last. */
  tick(realMs: number): void {
    if (!this.isPlaying) return
    const { stopMs } = this
    const nextMs = Math.min(stopMs, this.nowMs + realMs * this.currentSpeed)
    this.goTo(nextMs)
    if (nextMs !== stopMs) return
    this.isPlaying = false
    this.changed()
  }
}
