// The parts of a Markdown page that a benchmark writes.
import { markdownTable } from './figures.mjs'

/** Replaces what stands between `<!-- bench NAME -->` and `<!-- /bench NAME -->`. */
export function withBlock(page, name, text) {
  const [opening, closing] = [`<!-- bench ${name} -->`, `<!-- /bench ${name} -->`]
  const from = page.indexOf(opening)
  const to = page.indexOf(closing, from)
  if (from === -1 || to === -1) throw new Error(`the page needs ${opening} and ${closing}`)
  return `${page.slice(0, from)}${opening}\n\n${text}\n\n${page.slice(to)}`
}

/** The keys of the rows are the column headings. A measurement that failed is undefined, and has no row. */
export function table(rows) {
  const measured = rows.filter((row) => row !== undefined)
  if (measured.length === 0) throw new Error('nothing was measured')
  return markdownTable(Object.keys(measured[0]), measured.map(Object.values))
}

export function duration(ms) {
  if (ms === null) return '-'
  return ms < 1000 ? `${ms.toFixed(ms < 100 ? 1 : 0)} ms` : `${(ms / 1000).toFixed(1)} s`
}

export const integer = (value) => Math.round(value).toLocaleString('en-US')
