/** What happens when a button is pressed. */
import { element } from './element.ts'
import type { LivePage } from './live-page.ts'
import { post, type Result } from './server.ts'

/** A result goes away by itself, because the job moves on. A refusal takes longer to read. */
const NOTICE_MS = { done: 4000, refused: 12_000 }
/** By then a replica has usually taken the request. */
const LOOK_AGAIN_MS = 700

let hiding: ReturnType<typeof setTimeout> | undefined

export function enableButtons(page: LivePage): void {
  document.addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null
    if (button === null) return
    // The second half of a double click would answer the question, or hit the button that has moved into this place.
    if (event.detail > 1) event.preventDefault()
    else if (button.matches('.command button')) copy(button)
    else if (button.matches('.action') && button.ariaDisabled !== 'true') press(button, page)
  })
  element('#back').addEventListener('click', ({ detail }) => {
    if (detail < 2) element<HTMLDialogElement>('dialog').close()
  })
}

function press(button: HTMLButtonElement, page: LivePage): void {
  // The page goes on changing behind the question, so the request is taken now.
  const { key, question, standbys } = button.dataset
  const query = new URLSearchParams(key)
  if (question === undefined) return void send(query, button, page)
  element('#asked').textContent = button.ariaLabel
  element('#question').textContent = question
  element('#confirm').textContent = button.textContent
  element('#successor').hidden = standbys === undefined
  element('#standbys').replaceChildren(...(standbys?.match(/.+/g) ?? []).map((id) => new Option(id)))
  const successor = element<HTMLInputElement>('#successor input')
  successor.value = ''
  element('dialog form').onsubmit = () => {
    if (successor.value.trim() !== '') query.set('to', successor.value.trim())
    void send(query, button, page)
  }
  element<HTMLDialogElement>('dialog').showModal()
}

async function send(query: URLSearchParams, button: HTMLButtonElement, page: LivePage): Promise<void> {
  // A button that is really disabled would lose the focus. The next update enables it again.
  button.ariaDisabled = 'true'
  clearTimeout(hiding)
  element('#notice').textContent = 'Sending …'
  tell(await post(query))
  await page.refresh()
  setTimeout(() => void page.refresh(), LOOK_AGAIN_MS)
}

function copy(button: HTMLButtonElement): void {
  getSelection()?.selectAllChildren(button.previousElementSibling ?? button)
  // oxlint-disable-next-line no-deprecated -- `navigator.clipboard` is missing on plain HTTP, which many dashboards use
  const isDone = document.execCommand('copy')
  tell({ isDone, text: isDone ? 'Copied' : 'The command is selected. Press Ctrl+C to copy it.' })
}

function tell({ isDone, text }: Result): void {
  const notice = element('#notice')
  notice.textContent = text
  notice.classList.toggle('refused', !isDone)
  clearTimeout(hiding)
  hiding = setTimeout(
    () => {
      notice.textContent = notice.className = ''
    },
    NOTICE_MS[isDone ? 'done' : 'refused'],
  )
}
