import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { nightlySteps, pushSteps, root, testFiles } from '../../scripts/check/steps.mjs'

interface Job {
  readonly strategy?: { readonly matrix: { readonly step: string[] } }
  readonly permissions?: Readonly<Record<string, string>>
  readonly steps?: readonly { readonly uses?: string; readonly run?: string }[]
}

function jobsOf(file: string): Job[] {
  const text = readFileSync(join(root, '.github/workflows', file), 'utf8')
  return Object.values((parse(text) as { readonly jobs: Record<string, Job> }).jobs)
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
  const named = jobsOf(file).flatMap(({ strategy }) => strategy?.matrix.step ?? [])
  expect(named.toSorted()).toEqual(own.map(({ name }) => name).toSorted())
})

it('the job that may publish installs only the locked packages, and runs none of their install scripts', () => {
  const publishing = jobsOf('release.yml').filter(({ permissions }) => permissions?.['id-token'] === 'write')
  const text = publishing.flatMap((job) => job.steps ?? []).map(({ uses, run }) => uses ?? run)
  const installs = text
    .join('\n')
    .match(/^.*(\bnpm (ci|i|install|exec|run)\b|\bnpx\b|\.ci\/|\.github\/).*$/gm)
  expect(installs).toEqual(['npm ci --ignore-scripts', 'npm run pack:npm'])
})
