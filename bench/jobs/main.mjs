// Scheduled jobs: beside job queues, on more and more replicas, and in bursts.
import { attempt, openSection } from '../harness/section.mjs'
import { measureBursts } from './bursts.mjs'
import { measureFleetSizes } from './fleet-sizes.mjs'
import { compareWithQueues } from './queues.mjs'

const section = openSection('jobs', ['postgres', 'redis', 'kubernetes'])

/** By their block in the page. Each resolves with its paragraphs, which are none if `--only` has left it no store. */
const parts = { 'jobs queues': compareWithQueues, 'jobs replicas': measureFleetSizes, jobs: measureBursts }

for (const [block, measure] of Object.entries(parts)) {
  const paragraphs = (await attempt(block, () => measure(section))) ?? []
  if (paragraphs.length > 0) section.publishIn(block, ...paragraphs)
}
