/** A random sample of the trials with two faults. `PAIRS` sets its size, and `SEED` chooses another one. */
import { expect, it } from 'vitest'
import { FAULTLESS, play, replayCommand, type Plan } from '../../../test/support/database/trial.ts'
import { seededRandom } from '../../testing/seeded-random.ts'

const wanted = Number(process.env['PAIRS'] ?? 200)
const seed = Number(process.env['SEED'] ?? 1)
/** A first fault has to be played to learn which requests follow it, so several pairs share one. */
const PAIRS_PER_FIRST = 5

it(`the stories survive ${wanted} pairs of faults (seed ${seed})`, { timeout: 3_600_000 }, async () => {
  if ('SEED' in process.env) process.stdout.write(`PAIRS=${wanted} SEED=${seed}\n`)
  const random = seededRandom(seed)
  const pick = (plans: readonly Plan[]): Plan => plans[Math.floor(random.next() * plans.length)]!
  const singles: Plan[] = []
  for (const faultless of FAULTLESS) singles.push(...(await play(faultless)).sequels)
  for (let played = 0; played < wanted;) {
    const { sequels } = await play(pick(singles))
    for (let each = 0; each < PAIRS_PER_FIRST && sequels.length > 0; each++, played++) {
      const pair = pick(sequels)
      expect.soft((await play(pair)).violations, replayCommand(pair)).toEqual([])
    }
  }
})
