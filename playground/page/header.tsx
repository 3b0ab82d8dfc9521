import type { ComponentChildren } from 'preact'

interface HeaderProps {
  /** Why something did not open. */
  readonly problem: string | null
  /** Awaited before a link leaves for the site. */
  readonly onLeave?: () => Promise<void>
  readonly children?: ComponentChildren
}

export function Header({ problem, onLeave, children }: HeaderProps) {
  // Only the site's copy of the page has this link. Under `mandate playground` there is no site.
  const home = document.querySelector<HTMLLinkElement>('link[rel=home]')?.href
  const leave = (event: MouseEvent): void => {
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey
    if (home === undefined || onLeave === undefined || opensElsewhere) return
    event.preventDefault()
    void onLeave().finally(() => location.assign(home))
  }
  const name = (
    <>
      <img src="./icon.svg" alt="" width="26" height="26" />
      Mandate <span>playground</span>
    </>
  )
  return (
    <>
      <header>
        {home === undefined ? (
          <p class="name">{name}</p>
        ) : (
          <>
            <a class="name" href={home} onClick={leave}>
              {name}
            </a>
            <a class="home" href={home} onClick={leave}>
              What is Mandate?
            </a>
          </>
        )}
        {children}
      </header>
      {problem !== null && (
        <p class="problem" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}
