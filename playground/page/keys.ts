import type { Playback } from '../run/playback.ts'

/** So much a step moves. */
export const STEP_MS = 10

/** Call this when the focused button is about to go, or the keyboard would have to start at the top again. */
export function focusStage(): void {
  document.querySelector<HTMLElement>('.stage')?.focus({ preventScroll: true })
}

/** Space plays and stops, the arrow keys step. @returns what ends it */
export function listenToKeys(playback: Playback): () => void {
  const listen = (event: KeyboardEvent): void => {
    const isOn = (selector: string): boolean =>
      event.target instanceof Element && event.target.matches(selector)
    if (event.altKey || event.ctrlKey || event.metaKey || isOn('input, select')) return
    if (event.key === ' ' && !isOn('button')) playback.play()
    else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight')
      playback.seek(playback.nowMs + (event.key === 'ArrowLeft' ? -STEP_MS : STEP_MS))
    else return
    event.preventDefault()
  }
  addEventListener('keydown', listen)
  return () => removeEventListener('keydown', listen)
}
