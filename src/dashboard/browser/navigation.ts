/** The filter and the links change the page in place, which keeps the focus and needs no new sign-in. */
import type { LivePage } from './live-page.ts'
import { urlWith } from './server.ts'

const TYPING_MS = 150

export function enableNavigation(page: LivePage): void {
  let typing: ReturnType<typeof setTimeout> | undefined
  document.addEventListener('input', ({ target }) => {
    if (!(target instanceof HTMLInputElement) || target.form?.id !== 'filter') return
    clearTimeout(typing)
    typing = setTimeout(() => {
      // Each table begins again on its first page.
      const pages = [...document.querySelectorAll('section > h2[id]')].map(({ id }) => [id, null] as const)
      history.replaceState(null, '', urlWith([...pages, ['q', target.value || null]]))
      void page.refresh()
    }, TYPING_MS)
  })
  document.addEventListener('submit', (event) => {
    if (event.target instanceof Element && event.target.id === 'filter') event.preventDefault()
  })
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    if (link === null || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
    event.preventDefault()
    if (link.ariaDisabled !== 'true') void follow(link, page)
  })
  addEventListener('popstate', () => {
    const filter = document.querySelector<HTMLInputElement>('#filter input')
    if (filter !== null) filter.value = new URLSearchParams(location.search).get('q') ?? ''
    void page.refresh()
  })
}

async function follow(link: HTMLAnchorElement, page: LivePage): Promise<void> {
  const [turnsPage, cameFrom] = [link.closest('nav') !== null, location.href]
  history.pushState(null, '', link.getAttribute('href'))
  await page.refresh()
  if (turnsPage) {
    // Whoever uses the keyboard has to see where the focus is.
    const shown = link.matches(':focus-visible') ? link : link.closest('section')?.querySelector('h2')
    return shown?.scrollIntoView({ block: 'nearest' })
  }
  scrollTo(0, 0)
  // On the way back, the focus returns to the job's link.
  const job = [...document.querySelectorAll<HTMLAnchorElement>('td a')].find(({ href }) => href === cameFrom)
  ;(job ?? document.querySelector<HTMLElement>('.back a'))?.focus()
}
