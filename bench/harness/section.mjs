// What the published benchmarks share: options, progress, failures, and the way into the docs.
import { readFileSync, writeFileSync } from 'node:fs'
import { fail, footer, load, readOptions } from './figures.mjs'
import { headlineOf } from './headline.mjs'
import { hasBlock, withBlock, wrap } from './page.mjs'
import { quotedBlocks, verdictsOf } from './verdicts.ts'

const MANUAL = 'docs/performance.md'
const FURTHER = 'bench/FIGURES.md'

const failures = new Set()
const missing = new Set()
const inRoot = (path) => new URL(`../../${path}`, import.meta.url)
const read = (path) => readFileSync(inRoot(path), 'utf8')

const pageOf = (block) => (hasBlock(read(MANUAL), block) ? MANUAL : FURTHER)

export const progress = (text) => console.error(`${new Date().toTimeString().slice(0, 8)} ${text}`)

/** A server or a peer that this machine lacks. It is named under the table, but does not fail the run. */
export class NotInstalled extends Error {
  constructor(program) {
    super(`${program} is not installed: run \`npm run servers ${program}\``)
    this.program = program
  }
}

/** Reports a failure and resolves with undefined, so that the remaining measurements still run. */
export async function attempt(what, measure) {
  try {
    return await measure()
  } catch (error) {
    if (error instanceof NotInstalled) {
      progress(error.message)
      missing.add(error.program)
      return undefined
    }
    progress(`${what} FAILED: ${error.message}`)
    failures.add(what)
    process.exitCode = 1
    return undefined
  }
}

export function openSection(name, stores) {
  const usage = `npm run bench -- ${name} [--manual] [--quick] [--previous] [--turns N] [--only ${stores.join('|')}]`
  const flag = { type: 'boolean' }
  const options = {
    manual: flag,
    quick: flag,
    previous: flag,
    turns: { type: 'string' },
    only: { type: 'string' },
  }
  const { manual, quick, previous, turns, only } = readOptions(options, usage)
  if (only !== undefined && !stores.includes(only)) fail(usage)
  if (turns !== undefined && !/^[1-9]\d*$/.test(turns)) fail(usage)
  const loadBefore = load()

  function writeFile(path, text) {
    if (!quick && only === undefined) writeFileSync(inRoot(path), text)
  }

  const writeBlock = (path, text, block) => writeFile(path, withBlock(read(path), block, text))

  function publishIn(block, ...paragraphs) {
    const notes = [footer(`npm run bench ${name}`, [loadBefore, load()])]
    if (missing.size > 0) notes.push(`Not installed, and so not measured: ${[...missing].join(', ')}.`)
    if (failures.size > 0) notes.push(`These measurements failed: ${[...failures].join('; ')}.`)
    missing.clear()
    failures.clear()
    paragraphs.push(wrap(notes.join(' ')))
    const text = paragraphs.join('\n\n')
    console.log(`\n${text}\n`)
    writeBlock(pageOf(block), text, block)
    writeBlock(MANUAL, verdictsOf(read(MANUAL) + read(FURTHER)), 'verdicts')
    writeBlock('README.md', headlineOf(read(MANUAL)), 'headline')
  }

  /** With `--manual`, only the blocks that the manual shows or quotes are measured. */
  const isWanted = (block) => !manual || pageOf(block) === MANUAL || quotedBlocks.has(block)

  const publish = (...paragraphs) => publishIn(name, ...paragraphs)
  return {
    quick,
    previous,
    turns: turns === undefined ? undefined : Number(turns),
    stores: only === undefined ? stores : [only],
    isWanted,
    publish,
    publishIn,
    writeFile,
  }
}
