/** A table of the dashboard, which the filter narrows and which has pages. */
import { pageUrl } from '../page-url.ts'
import { markup, type Markup } from './markup.ts'

const PAGE_ROWS = 20
/** Each word is compared with each row, on the application's event loop. */
export const FILTER_LENGTH_MAX = 200

export type Cell = string | Markup

export interface Table<T> {
  readonly title: string
  /** Each column has a heading, and makes its cell from an item. One whose cells are all empty is left out. */
  readonly columns: Readonly<Record<string, (item: T) => Cell>>
  /** Identifies a row, which then keeps its element and its focus when it moves. */
  keyOf(item: T): string
  /** The number in the heading, if that is not the number of rows. */
  countOf?(items: readonly T[]): number
  /** What the filter searches. A table without it is never narrowed. */
  wordsOf?(item: T): readonly (string | null | undefined)[]
}

/** A card, or nothing if no item matches the filter. `query` has the filter, and the page of each table. */
export function table<T>(items: readonly T[], query: URLSearchParams, definition: Table<T>): Markup {
  const { title, columns, keyOf, wordsOf, countOf = ({ length }) => length } = definition
  const found = wordsOf === undefined ? items : matching(items, filterIn(query), wordsOf)
  if (found.length === 0) return markup``
  const id = title.toLowerCase().replace(/ .*/, '')
  const { shown, links } = pageOf(found, query, id)
  const used = Object.entries(columns)
    .map(([heading, cellOf]) => ({ heading, cells: shown.map((item) => markup`${cellOf(item)}`) }))
    .filter(({ cells }) => cells.some(({ text }) => text !== ''))
  // On a phone the headings are hidden, and each cell shows its own.
  const rows = shown.map((item, row) => {
    const cells = used.map(
      ({ heading, cells: all }) => markup`<td data-column="${heading}">${all[row] ?? ''}</td>`,
    )
    return markup`<tr data-key="${encodeURIComponent(keyOf(item).replaceAll(/\p{Surrogate}/gu, ''))}">${cells}</tr>`
  })
  const count =
    found.length === items.length
      ? number(countOf(items))
      : `${number(countOf(found))} of ${number(countOf(items))}`
  const headings = used.map(({ heading }) => markup`<th scope="col">${heading}</th>`)
  const content = markup`<table aria-labelledby="${id}"><thead><tr>${headings}</tr></thead><tbody>${rows}</tbody></table>`
  return markup`<section data-key="${id}"><h2 id="${id}">${title} <span>${count}</span></h2>${content}${links}</section>`
}

export function filterIn(query: URLSearchParams): string {
  return (query.get('q') ?? '').slice(0, FILTER_LENGTH_MAX)
}

/** The items that contain every word of the filter. One whose whole name was typed comes first. */
function matching<T>(
  items: readonly T[],
  filter: string,
  wordsOf: NonNullable<Table<T>['wordsOf']>,
): readonly T[] {
  const wanted = [...new Set(filter.toLowerCase().match(/\S+/g))]
  if (wanted.length === 0) return items
  const found = items.filter((item) => {
    const text = wordsOf(item).join(' ').toLowerCase()
    return wanted.every((word) => text.includes(word))
  })
  const whole = filter.trim()
  const { exact = [], other = [] } = Object.groupBy(found, (item) =>
    wordsOf(item).includes(whole) ? 'exact' : 'other',
  )
  return [...exact, ...other]
}

function pageOf<T>(items: readonly T[], query: URLSearchParams, id: string) {
  const pages = Math.ceil(items.length / PAGE_ROWS)
  const page = Math.max(1, Math.min(pages, Math.trunc(Number(query.get(id))) || 1))
  const link = (to: number, text: string): Markup => {
    const target = pageUrl(query, { [id]: String(Math.max(1, Math.min(pages, to))) })
    // The link stays on the last page, because the keyboard's focus would be lost with it.
    return markup`<a href="${target}" aria-disabled="${String(to < 1 || to > pages)}">${text}</a>`
  }
  return {
    shown: items.slice((page - 1) * PAGE_ROWS, page * PAGE_ROWS),
    links:
      pages < 2
        ? ''
        : markup`<nav data-key="pages" aria-label="Pages of ${id}"><span>Page ${page} of ${pages}</span>${link(page - 1, 'Previous')}${link(page + 1, 'Next')}</nav>`,
  }
}

const number = (count: number): string => count.toLocaleString('en')
