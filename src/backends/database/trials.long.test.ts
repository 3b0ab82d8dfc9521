/** Every fault at every request of each story. Set `TRIAL` to a plan to play only that, and to print its log. */
import { expect, it } from 'vitest'
import { FAULTLESS, play, replayCommand, type Plan } from '../../../test/support/database/trial.ts'

const replayed = process.env['TRIAL']

if (replayed === undefined)
  it.each(FAULTLESS)(
    'the story $story on a $server server survives every single fault',
    async (faultless) => {
      const { violations, sequels } = await play(faultless)
      expect(violations, replayCommand(faultless)).toEqual([])
      expect(sequels.length).toBeGreaterThan(100)
      for (const plan of sequels) expect((await play(plan)).violations, replayCommand(plan)).toEqual([])
    },
  )
else
  it('the given trial finds no violation', async () => {
    const { log, violations } = await play(JSON.parse(replayed) as Plan)
    process.stdout.write(`${log.join('\n')}\n`)
    expect(violations).toEqual([])
  })
