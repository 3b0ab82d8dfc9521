import { expect, it } from 'vitest'
import { cliNames } from './cli-names.ts'
import { defaults } from './defaults.ts'
import { delays } from './delays.ts'
import { fieldTypes } from './field-types.ts'
import { limits } from './limits.ts'
import { alertNames, logNames } from './log-names.ts'
import { disagreements, readPages } from './manual-names.ts'
import { metricNames } from './metric-names.ts'
import { routeNames } from './route-names.ts'
import { storedNames } from './stored-names.ts'
import { urlNames } from './url-names.ts'

const SOURCES = [
  cliNames,
  urlNames,
  fieldTypes,
  storedNames,
  defaults,
  limits,
  delays,
  routeNames,
  metricNames,
  alertNames,
  logNames,
]

it('names.txt lists what the product has (see "Stability" in CONTRIBUTING.md)', async () => {
  const found: string[] = []
  for (const source of SOURCES) found.push(...(await source()))
  const lines = [...new Set(found)].toSorted()
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('names.txt')
  expect(disagreements(lines, readPages())).toEqual([])
})
