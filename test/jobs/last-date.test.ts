import { expect, test } from 'vitest'
import { DAY_MS, failing, passUntil, recordIn, THREE, worldBeforeThree, type WorkOf } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, type Replica, type World } from './replicas.ts'

/** Its only tick is `THREE`. */
const ONCE = '0 0 3 1 1 * 2027'

async function start(world: World, id: string, expression = ONCE, workOf?: WorkOf): Promise<Replica> {
  const replica = world.start(id)
  replica.jobs.cron('report', expression, workOf?.(replica) ?? replica.work())
  await world.pass(1000)
  return replica
}

/** A world whose only replica knew of the tick, but stopped before it. */
async function stoppedBeforeTick(): Promise<World> {
  const world = worldBeforeThree()
  await world.settle((await start(world, 'old')).jobs.close(), 1000)
  return world
}

test('a job with one date runs once, and is fine and has no next tick after a later start', async () => {
  const world = worldBeforeThree()
  await start(world, 'a')
  await passUntil(world, THREE + 10 * MINUTE_MS)
  expect(world.advice).toEqual([])
  const b = await start(world, 'b')
  expect(world.runs).toMatchObject([{ replica: 'a', tick: THREE }])
  expect(await recordIn(world, b)).toMatchObject({
    outcome: 'succeeded',
    nextTick: null,
    scheduleEnded: true,
  })
  const metrics = await world.settle(b.jobs.metrics())
  expect(metrics).toMatch(/^mandate_job_health\{.*state="fine".* 1$/m)
  expect(metrics).not.toMatch(/^mandate_job_next_tick/m)
  expect(world.failures).toEqual([])
})

test('a last tick that fell into a deploy is caught up once', async () => {
  const world = await stoppedBeforeTick()
  await passUntil(world, THREE + 50 * MINUTE_MS)
  for (const id of 'ab') await start(world, id)
  expect(world.runs).toMatchObject([{ tick: THREE }])
  expect(world.failures).toEqual([])
})

test('a last tick that is too late is missed, and any process can trigger the job', async () => {
  const world = await stoppedBeforeTick()
  await passUntil(world, THREE + 2 * HOUR_MS)
  const a = await start(world, 'a')
  expect(await recordIn(world, a)).toMatchObject({ outcome: 'missed', tick: THREE, nextTick: null })
  await world.settle(world.start('operator').jobs.trigger('report'))
  await world.pass(5000)
  expect(await recordIn(world, a)).toMatchObject({
    outcome: 'succeeded',
    triggered: true,
    scheduleEnded: true,
  })
})

test('a job that is first deployed after its date does not run, and draws a warning', async () => {
  const world = worldBeforeThree()
  await passUntil(world, THREE + MINUTE_MS)
  const a = await start(world, 'a')
  expect([...world.runs, ...world.failures]).toEqual([])
  expect(world.advice).toEqual([expect.stringContaining(`the last date of '${ONCE}' has passed`)])
  expect(await recordIn(world, a)).toMatchObject({ tick: null, nextTick: null, scheduleEnded: true })
})

test('a new expression after the last date invents no missed tick', async () => {
  const world = worldBeforeThree()
  const old = await start(world, 'old', ONCE, failing())
  await passUntil(world, THREE + MINUTE_MS)
  await world.settle(old.jobs.close(), 1000)
  await passUntil(world, THREE + 3 * DAY_MS + MINUTE_MS)
  const record = await recordIn(world, await start(world, 'new', '0 3 * * *'))
  expect(record).toMatchObject({ tick: THREE, nextTick: THREE + 4 * DAY_MS, counts: { missed: 0 } })
  expect(record).not.toHaveProperty('scheduleEnded')
})

test('a last tick that passed while the job was forgotten is dropped', async () => {
  const world = await stoppedBeforeTick()
  await world.settle(world.start('operator').jobs.forget('report'))
  await passUntil(world, THREE + MINUTE_MS)
  const a = await start(world, 'a')
  expect([...world.runs, ...world.failures]).toEqual([])
  expect(await recordIn(world, a)).toMatchObject({ tick: null, nextTick: null, scheduleEnded: true })
})
