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
  // A button keeps the focus after a mouse click, so Space would press it again. A click by keyboard has no `detail`.
  const leaveButton = ({ detail }: MouseEvent): void => {
    if (detail > 0 && document.activeElement instanceof HTMLButtonElement) focusStage()
  }
  addEventListener('keydown', listen)
  addEventListener('click', leaveButton)
  return () => {
    removeEventListener('keydown', listen)
    removeEventListener('click', leaveButton)
  }
}
