// The parts of a Markdown page that a benchmark writes.
import { markdownTable } from './figures.mjs'

/** A store may need this long to notice that a lease has expired, and a successor to start. */
const NOTICE_MS = 1000

/** Splits a page into the text between `<!-- bench NAME -->` and `<!-- /bench NAME -->`, and the text around it. */
function splitAt(page, name) {
  const [opening, closing] = [`<!-- bench ${name} -->`, `<!-- /bench ${name} -->`]
  const from = page.indexOf(opening)
  const to = page.indexOf(closing, from)
  if (from === -1 || to === -1) throw new Error(`the page needs ${opening} and ${closing}`)
  const start = from + opening.length
  return { before: page.slice(0, start), block: page.slice(start, to), after: page.slice(to) }
}

export const hasBlock = (page, name) => page.includes(`<!-- bench ${name} -->`)

export function withBlock(page, name, text) {
  const { before, after } = splitAt(page, name)
  return `${before}\n\n${text}\n\n${after}`
}

/**
 * Reads the tables in a block back, each in the form that `table` takes.
 * @returns {Record<string, string>[][]}
 */
export function tablesOf(page, name) {
  const tables = splitAt(page, name).block.match(/(?:^\| .* \|\n)+/gm) ?? []
  return tables.map((text) => {
    const [head, , ...rows] = Array.from(text.matchAll(/^\| (.*) \|$/gm), ([, line]) => line.split(' | '))
    return rows.map((cells) => Object.fromEntries(head.map((title, column) => [title, cells[column]])))
  })
}

/** The keys of the rows are the column headings. A measurement that failed is undefined, and has no row. */
export function table(rows) {
  const measured = rows.filter((row) => row !== undefined)
  if (measured.length === 0) throw new Error('nothing was measured')
  return markdownTable(Object.keys(measured[0]), measured.map(Object.values))
}

/** Two significant digits, because a second run would not repeat a third. */
export const significant = (value) =>
  value.toLocaleString('en-US', { minimumSignificantDigits: 2, maximumSignificantDigits: 2 })

export function duration(ms) {
  if (ms === null) return '-'
  const rounded = Number(ms.toPrecision(2))
  return rounded < 1000 ? `${significant(rounded)} ms` : `${significant(rounded / 1000)} s`
}

/** Breaks a paragraph into lines of at most 120 columns. */
export const wrap = (text) => text.replace(/(.{1,120})(?: |$)/g, '$1\n').trimEnd()

/**
 * Describes a wait for a lease, whose length only shows how long ago the last renewal was. Returns undefined if the
 * lease is unknown or does not explain the slowest trial.
 */
export function leaseWait(slowestMs, leaseMs) {
  return slowestMs <= leaseMs + NOTICE_MS ? `${leaseMs / 1000} s lease` : undefined
}

export const integer = (value) => Math.round(value).toLocaleString('en-US')
