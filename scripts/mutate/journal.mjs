// What the test processes of one run have found. It is a file, because a mutant may end its process at any time.
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const pathIn = (folder) => join(folder, 'journal.jsonl')

/** Adds `{ baseline }` or `{ id, verdict }`. A later verdict replaces an earlier one. */
export function record(folder, entry) {
  appendFileSync(pathIn(folder), `${JSON.stringify(entry)}\n`)
}

export function readJournal(folder) {
  const lines = existsSync(pathIn(folder)) ? readFileSync(pathIn(folder), 'utf8').trim().split('\n') : []
  const entries = lines.map((line) => JSON.parse(line))
  return {
    entries: entries.length,
    baseline: entries[0]?.baseline,
    verdicts: new Map(entries.slice(1).map(({ id, verdict }) => [id, verdict])),
  }
}
