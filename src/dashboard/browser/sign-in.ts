/** The form for the token of `mandate serve`, `run` or `peer`. The token is kept until the tab is closed. */
import { element } from './element.ts'
import { askPage, sendToken } from './server.ts'

const TOKEN_KEY = `mandate-token ${location.pathname}`
/** What an HTTP header can hold. */
const SENDABLE = /^[ -~\u00a0-\u00ff]+$/

/** Resolves once the dashboard has replaced the form, with the time at which it was asked for. */
export function signIn(form: HTMLFormElement): Promise<number> {
  const refusal = element('#refusal')
  return new Promise((resolve) => {
    const open = async (token: string, ifWrong: string): Promise<void> => {
      const askedAtMs = Date.now()
      sendToken(token)
      const page = SENDABLE.test(token) ? await askPage(location.search).catch(() => undefined) : null
      // Enter was pressed twice, and the first answer has opened the dashboard.
      if (!form.isConnected) return
      if (page === null) sessionStorage.removeItem(TOKEN_KEY)
      if (!page) return void (refusal.textContent = page === null ? ifWrong : 'This process does not answer.')
      sessionStorage.setItem(TOKEN_KEY, token)
      showDashboard(page)
      resolve(askedAtMs)
    }
    form.addEventListener('submit', (event) => {
      event.preventDefault()
      void open(element<HTMLInputElement>('#token').value.trim(), 'This is not the token.')
    })
    const stored = sessionStorage.getItem(TOKEN_KEY)
    if (stored !== null) void open(stored, 'Your token has been replaced. Enter the new one.')
  })
}

function showDashboard(page: Document): void {
  document.title = page.title
  element('#icon').replaceWith(element('#icon', page))
  document.body.replaceWith(page.body)
  element('#sign-out').hidden = false
  element('#sign-out').addEventListener('click', () => {
    sessionStorage.removeItem(TOKEN_KEY)
    location.reload()
  })
}
