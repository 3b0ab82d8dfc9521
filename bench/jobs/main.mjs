// Scheduled jobs: beside job queues, and on more and more replicas.
import { attempt, openSection } from '../harness/section.mjs'
import { measureFleetSizes } from './fleet-sizes.mjs'
import { compareWithQueues } from './queues.mjs'

const section = openSection('jobs', ['postgres', 'redis', 'kubernetes'])

/** By their block in the page. Each resolves with its paragraphs, which are none if `--only` has left it no store. */
const parts = { 'jobs queues': compareWithQueues, 'jobs replicas': measureFleetSizes }

for (const [block, measure] of Object.entries(parts)) {
  if (!section.isWanted(block)) continue
  const paragraphs = (await attempt(block, () => measure(section))) ?? []
  if (paragraphs.length > 0) section.publishIn(block, ...paragraphs)
}
