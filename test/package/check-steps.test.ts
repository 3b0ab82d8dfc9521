import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { nightlySteps, pushSteps, root, testFiles } from '../../scripts/check/steps.mjs'

interface Workflow {
  readonly jobs: Record<string, { readonly strategy?: { readonly matrix: { readonly step: string[] } } }>
}

const steps = [...pushSteps, ...nightlySteps]

it('every long test belongs to a step', () => {
  const covered = new Set(steps.flatMap((step) => step.tests?.() ?? []))
  expect(testFiles.filter((path) => path.endsWith('.long.test.ts') && !covered.has(path))).toEqual([])
})

it('no step is without tests or commands, which would make Vitest run every file', () => {
  expect(steps.filter((step) => (step.tests?.() ?? step.commands ?? []).length === 0)).toEqual([])
})

it.each([
  ['ci.yml', pushSteps],
  ['nightly.yml', nightlySteps],
])('%s runs exactly its steps', (file, own) => {
  const { jobs } = parse(readFileSync(join(root, '.github/workflows', file), 'utf8')) as Workflow
  const named = Object.values(jobs).flatMap(({ strategy }) => strategy?.matrix.step ?? [])
  expect(named.toSorted()).toEqual(own.map(({ name }) => name).toSorted())
})
