/** The bugs that earlier runs have caught, one line of JSON for each, so that an interrupted run can continue. */
import { createHash } from 'node:crypto'
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { jsonIn } from '../../src/clients/foreign-data.ts'
import type { Mutant } from './mutant.ts'

export class ScoreRecord<Score> {
  readonly #root: string
  readonly #path: string
  readonly #scores = new Map<string, Score>()

  constructor(root: string, path: string) {
    this.#root = root
    this.#path = path
    mkdirSync(dirname(path), { recursive: true })
    for (const line of existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []) {
      // A run that was killed may have left half a line.
      const entry = jsonIn(line) as { readonly key: string; readonly score: Score } | undefined
      if (entry) this.#scores.set(entry.key, entry.score)
    }
  }

  get(mutant: Mutant): Score | undefined {
    return this.#scores.get(this.#keyOf(mutant))
  }

  add(mutant: Mutant, score: Score): void {
    appendFileSync(this.#path, `\n${JSON.stringify({ key: this.#keyOf(mutant), score })}`)
  }

  /** A result counts only while the bug, the file that it changes and its test are the same. */
  #keyOf(mutant: Mutant): string {
    const hash = createHash('sha256').update(JSON.stringify(mutant))
    for (const file of [`src/${mutant.file}`, mutant.test])
      if (file !== null) hash.update(readFileSync(join(this.#root, file)))
    return hash.digest('hex')
  }
}
