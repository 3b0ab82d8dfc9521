import { expect, it } from 'vitest'
import { cliNames } from './cli-names.ts'
import { metricNames } from './metric-names.ts'

it('names.txt lists what the product has (see "Stability" in CONTRIBUTING.md)', async () => {
  const lines = new Set([...cliNames(), ...(await metricNames())])
  await expect(`${[...lines].toSorted().join('\n')}\n`).toMatchFileSnapshot('names.txt')
})
