// What the published benchmarks share: options, progress, failures, and the way into the docs.
import { readFileSync, writeFileSync } from 'node:fs'
import { describeMachine, fail, load, machine, readOptions, runOf } from './figures.mjs'
import { withBlock } from './page.mjs'
import { summaryOf } from './summary.mjs'

const failures = new Set()
const inRoot = (path) => new URL(`../../${path}`, import.meta.url)
const read = (path) => readFileSync(inRoot(path), 'utf8')

export const progress = (text) => console.error(`${new Date().toTimeString().slice(0, 8)} ${text}`)

/** Reports a failure and resolves with undefined, so that the remaining measurements still run. */
export async function attempt(what, measure) {
  try {
    return await measure()
  } catch (error) {
    progress(`${what} FAILED: ${error.message}`)
    failures.add(what)
    process.exitCode = 1
    return undefined
  }
}

/** `stores` are measured by default, and `otherStores` only on request. */
export function openSection(name, stores, otherStores = []) {
  const known = [...stores, ...otherStores]
  const usage = `npm run bench -- ${name} [--quick] [--only ${known.join('|')}]`
  const { quick, only } = readOptions({ quick: { type: 'boolean' }, only: { type: 'string' } }, usage)
  if (only !== undefined && !known.includes(only)) fail(usage)
  const loadBefore = load()

  function writeFile(path, text) {
    if (!quick && only === undefined) writeFileSync(inRoot(path), text)
  }

  const writeBlock = (path, text, block) => writeFile(path, withBlock(read(path), block, text))

  function publishIn(block, ...paragraphs) {
    if (failures.size > 0) paragraphs.push(`These measurements failed: ${[...failures].join('; ')}.`)
    failures.clear()
    paragraphs.push(runOf(`npm run bench ${name}`, machine(), [loadBefore, load()], Date.now()))
    const text = paragraphs.join('\n\n')
    console.log(`\n${text}\n`)
    writeBlock('docs/performance.md', text, block)
    writeBlock('docs/performance.md', describeMachine(machine()), 'machine')
    writeBlock('README.md', summaryOf(read('docs/performance.md')), 'summary')
  }

  const publish = (...paragraphs) => publishIn(name, ...paragraphs)
  return { quick, stores: only === undefined ? stores : [only], publish, publishIn, writeFile }
}
