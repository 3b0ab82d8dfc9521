/** Puts a new page on display, or a doubt in the place of its verdict. */
import { element } from './element.ts'
import { patch } from './patch.ts'
import { holdPointedRow } from './pointed-row.ts'

const localTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'long' })

export function show(page: Document): void {
  // The server writes exact times in UTC, or in the zone of their job.
  for (const time of page.querySelectorAll('time'))
    time.title += `\n${localTime.format(new Date(time.dateTime))}`
  const restoreFocus = noteFocus()
  const restoreRow = holdPointedRow(page)
  for (const part of ['#icon', '#about', '#dashboard']) patch(element(part), element(part, page))
  restoreRow?.()
  restoreFocus()
  document.title = page.title
}

/** The last verdict may have been good, so it must not stay. */
export function showDoubt(judgement: string, detail: string, { offersReload = false } = {}): void {
  element('.verdict').className = 'verdict quiet'
  element('.verdict strong').textContent = judgement
  element('.verdict h1 span').textContent = detail
  const reload = document.querySelector('.reload')
  if (!offersReload) reload?.remove()
  else if (reload === null) element('.verdict h1').after(reloadOffer())
  element('#dashboard').classList.add('stale')
  element('#about').classList.add('doubted')
  showInTab(judgement === 'No answer' ? 'No answer from Mandate' : `${judgement}: Mandate`)
}

/** The next page has no element with this key, and so removes it. */
function reloadOffer(): HTMLElement {
  const offer = Object.assign(document.createElement('p'), { className: 'hint reload' })
  offer.dataset['key'] = 'reload'
  const button = Object.assign(document.createElement('button'), { textContent: 'Reload the page' })
  button.addEventListener('click', () => location.reload())
  offer.append(button)
  return offer
}

/** For a tab in the background, of which only the title and the icon can be seen. */
export function showUnwatched(readAtMs: number): void {
  showInTab(`No problems at ${new Date(readAtMs).toLocaleTimeString(undefined, { timeStyle: 'short' })}`)
}

function showInTab(title: string): void {
  if (document.title !== title) document.title = title
  const icon = element('#icon')
  if (icon.getAttribute('href') !== icon.dataset['stale'])
    icon.setAttribute('href', icon.dataset['stale'] ?? '')
}

/**
 * An element loses the focus when its row moves, or when it is removed. In the second case the focus goes to what was
 * around it. It never goes to another button, which a second Enter would press.
 */
function noteFocus(): () => void {
  const around: HTMLElement[] = []
  for (let each = document.activeElement; each?.closest('#dashboard'); each = each.parentElement)
    if (each instanceof HTMLElement) around.push(each)
  return () => {
    const heir = around.find(({ isConnected }) => isConnected)
    if (heir === undefined || heir === document.activeElement) return
    if (heir !== around[0]) heir.tabIndex = -1
    heir.focus({ preventScroll: true })
  }
}
