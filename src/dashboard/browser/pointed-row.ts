/**
 * Keeps the row under the pointer in its place. Problems come first in every list, so a dismissal, or a colleague's, would
 * otherwise slide another job's button under a click that is on its way.
 */
import { element } from './element.ts'

/** A pointer that rests for longer has probably been left there. */
const HOLD_MS = 15_000
const LISTS = 'ul, tbody'

let pointed: { readonly row: HTMLElement; readonly atMs: number; readonly search: string } | undefined

export function followPointer(): void {
  const note = ({ target }: Event): void => {
    const row =
      target instanceof Element ? target.closest<HTMLElement>('#dashboard :is(li, tr)[data-key]') : null
    pointed = row?.querySelector('.action') ? { row, atMs: Date.now(), search: location.search } : undefined
  }
  for (const type of ['pointermove', 'pointerdown']) document.addEventListener(type, note, { passive: true })
  // Somebody who types expects the filter to work at once, and a finger leaves the page after every tap.
  document.addEventListener('input', () => (pointed = undefined))
  document.documentElement.addEventListener('pointerleave', ({ pointerType }) => {
    if (pointerType === 'mouse') pointed = undefined
  })
}

/** Call this before `fresh` is shown, and its result afterwards. */
export function holdPointedRow(fresh: Document): (() => void) | undefined {
  if (pointed === undefined || Date.now() - pointed.atMs > HOLD_MS || pointed.search !== location.search)
    return
  const { row } = pointed
  const [list, section] = [row.parentElement, row.closest('section')]
  const freshSection = fresh.querySelector(`section[data-key="${section?.dataset['key']}"]`)
  if (list === null || section === null || freshSection === null) return
  const freshList = freshSection.querySelectorAll(LISTS)[[...section.querySelectorAll(LISTS)].indexOf(list)]
  // The list of problems goes away with its last item.
  if (freshList === undefined && !list.matches('section > ul')) return
  keepOrder(list, freshList ?? freshSection.appendChild(document.createElement('ul')))

  // What lies above the row may have shrunk or grown.
  const { top } = row.getBoundingClientRect()
  const limitVerdict = section.matches('.verdict') ? undefined : holdVerdict()
  return () => {
    limitVerdict?.()
    const movedUp = row.isConnected ? top - row.getBoundingClientRect().top : 0
    if (movedUp > 0)
      section.style.marginTop = `${Number.parseFloat(getComputedStyle(section).marginTop) + movedUp}px`
    if (movedUp >= 0) return
    // A short page needs room to scroll.
    section.parentElement?.style.setProperty('min-height', `${scrollY + innerHeight - movedUp}px`)
    scrollBy(0, -movedUp)
  }
}

/**
 * A new problem makes the verdict taller, and scrolling that much to keep the row in place would hide the verdict. So
 * while it is in view, it keeps its height and scrolls by itself. Only its first line always gets the room that it needs.
 */
function holdVerdict(): (() => void) | undefined {
  const verdict = element('.verdict')
  const { bottom, height } = verdict.getBoundingClientRect()
  if (bottom <= 0) return
  return () => {
    const heading = element('h1', verdict).offsetHeight + verdict.offsetHeight - verdict.clientHeight
    Object.assign(verdict.style, { maxHeight: `${Math.max(height, heading)}px`, overflowY: 'auto' })
  }
}

/** New rows come last, and a row that has gone stays as a placeholder whose buttons do nothing. */
function keepOrder(list: Element, freshList: Element): void {
  const freshRows = new Map([...freshList.children].map((row) => [row.getAttribute('data-key'), row]))
  const rows = [...list.children].map(
    (row) => freshRows.get(row.getAttribute('data-key')) ?? placeholderFor(row),
  )
  freshList.prepend(...rows)
}

function placeholderFor(row: Element): Element {
  const copy = document.importNode(row, true)
  copy.classList.add('gone')
  for (const button of copy.querySelectorAll('button')) button.ariaDisabled = 'true'
  return copy
}
