// How the search ranks pages. VitePress sends the functions of `miniSearch` to the browser as text, so they may use
// nothing from outside themselves.

/** This leaves out the landing page, the history of releases, design notes, the licence and the deployment files. */
export function isSearched(path: string): boolean {
  return /^(docs\/|examples\/|api\/mandate|SECURITY)/.test(path)
}

export const miniSearch = {
  options: {
    /**
     * "Next.js" is also found as "nextjs", and "pg-boss" as "pgboss". A name such as BACKEND_UNAVAILABLE is found by its
     * parts too, but a query, which has no `field`, asks only for the whole name.
     */
    tokenize: (text: string, field?: string): string[] =>
      (text.match(/[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*/gu) ?? []).flatMap((word) => {
        const parts = word.split(/[.-]/)
        const inner = field === undefined ? [] : parts.filter((part) => part.includes('_'))
        return [
          ...parts,
          ...(parts.length === 2 ? [parts.join('')] : []),
          ...inner.flatMap((part) => part.split('_')),
        ]
      }),
    /** A plural is also found by its singular. The manual says "several" where many readers would type "multiple". */
    processTerm: (term: string): string[] => {
      const word = term.toLowerCase().replace(/^multiple$/, 'several')
      return /\w\w[^s]s$/.test(word) ? [word, word.slice(0, -1)] : [word]
    },
  },
  searchOptions: {
    /** In a short word, one other letter makes another name, such as NestJS. */
    fuzzy: (term: string): number => (term.length > 6 ? 0.2 : 0),
    /**
     * The section on an error code or a function comes first, and then a page or a guide's section about the term. The
     * manual comes before generated pages.
     */
    boostDocument: (id: string, term: string, section?: { title: string; titles: string[] }): number => {
      if (/\/api\/mandate|#file-/.test(id)) return 0.25
      const name = /^(?:[A-Z_]{4,}|[a-z]+[A-Z]\w*)(?=(?:\(\))?$)/.exec(section?.title ?? '')?.[0]
      if (name?.toLowerCase() === term) return 8
      const isAbout = section?.title.toLowerCase().replaceAll(/[.-]/g, '').includes(term) === true
      if (section?.titles.length !== 0) return isAbout && id.includes('/guides/') ? 2.5 : 1
      return isAbout ? 4 : 1.5
    },
  },
}
