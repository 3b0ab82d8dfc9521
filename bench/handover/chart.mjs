// A bar chart of durations on a logarithmic scale, with one panel for each event.
import { duration } from '../harness/page.mjs'

const LABEL_WIDTH = 290
const PANEL_WIDTH = 210
const DECADE_WIDTH = 32
const ROW_HEIGHT = 24
const TOP = 64
const TICKS = { '1 ms': 1, '100 ms': 100, '10 s': 10_000 }

const widthOf = (ms) => Math.max(0, Math.round(DECADE_WIDTH * Math.log10(ms)))
const topOf = (row) => TOP + row * ROW_HEIGHT
const text = (x, y, content, attributes = '') => `<text x="${x}" y="${y}" ${attributes}>${content}</text>`

function panel(rows, title, left) {
  const bottom = topOf(rows.length)
  const grid = Object.entries(TICKS).flatMap(([label, ms]) => [
    `<path d="M${left + widthOf(ms)} ${TOP - 4}V${bottom}" stroke="#e4e7eb"/>`,
    text(left + widthOf(ms), bottom + 14, label, 'text-anchor="middle" font-size="11"'),
  ])
  const bars = rows.flatMap(({ values, isOurs }, row) => {
    const ms = values[title]
    if (ms === null) return []
    const fill = isOurs ? '#2563eb' : '#9aa4b0'
    return [
      `<rect x="${left}" y="${topOf(row)}" width="${widthOf(ms)}" height="16" fill="${fill}"/>`,
      text(left + widthOf(ms) + 5, topOf(row) + 12, duration(ms)),
    ]
  })
  return [text(left, TOP - 12, title, 'font-weight="bold"'), ...grid, ...bars]
}

/** The `values` of a row are milliseconds by panel title, or null where nothing was measured. */
export function chart(rows) {
  const titles = Object.keys(rows[0].values)
  const size = `width="${LABEL_WIDTH + titles.length * PANEL_WIDTH}" height="${topOf(rows.length + 1)}"`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="sans-serif" font-size="12" fill="#1f2328">`,
    `<rect ${size} fill="#fff"/>`,
    text(
      12,
      24,
      'Time without a leader: the median, or the lease if a successor waits for it (logarithmic scale)',
      'font-size="15"',
    ),
    ...rows.map(({ label }, row) => text(12, topOf(row) + 12, label)),
    ...titles.flatMap((title, index) => panel(rows, title, LABEL_WIDTH + index * PANEL_WIDTH)),
    '</svg>\n',
  ].join('\n')
}
