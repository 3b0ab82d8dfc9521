import { expect, test } from 'vitest'
import { Input } from './incarnation.ts'
import { stage } from '../testing/stage.ts'

test('after a stall timers run first, by their due times, then arrived data, then polls', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  world.inside(process, () => {
    clock.setTimer(30, () => world.tell('timer due at 30'))
    clock.setTimer(20, () => {
      world.tell('timer due at 20')
      clock.afterPoll(() => world.tell('poll of that timer'))
    })
    process.freeze(100)
    clock.afterPoll(() => world.tell('poll from before'))
  })
  world.scheduler.put(new Input(process, () => world.tell('frame of 10')), 10)
  world.scheduler.put(new Input(process, () => world.tell('frame of 50')), 50)
  world.scheduler.put(new Input(process, () => world.tell('frame of the last instant')), 100)
  await world.pass(200)
  expect(world.told).toEqual([
    '100 timer due at 20',
    '100 timer due at 30',
    '100 frame of 10',
    '100 frame of 50',
    '100 frame of the last instant',
    '100 poll from before',
    '100 poll of that timer',
  ])
})

test('without a stall everything runs when it is due', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  world.inside(process, () => {
    clock.setTimer(30, () => world.tell('timer'))
    clock.setTimer(40, () => world.tell('never')).cancel()
  })
  world.scheduler.put(new Input(process, () => world.tell('frame')), 10)
  await world.pass(200)
  expect(world.told).toEqual(['10 frame', '30 timer'])
})

test('a poll runs after the frames that had arrived when its timer fired', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  world.inside(process, () => clock.setTimer(10, () => clock.afterPoll(() => world.tell('poll'))))
  world.scheduler.put(new Input(process, () => world.tell('frame')), 10)
  await world.pass(20)
  expect(world.told).toEqual(['10 frame', '10 poll'])
})

test('a fault happens at the chosen call, and the rest of the code has no effect', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  process.atDeath(() => world.tell('dead'))
  process.arm('timer', 2, () => process.die())
  world.inside(process, () => {
    clock.monotonicMs()
    clock.setTimer(5, () => world.tell('a timer of the dead'))
    world.tell('alive')
    clock.setTimer(6, () => world.tell('another timer of the dead'))
    world.tell('running on')
    clock.afterPoll(() => world.tell('a poll of the dead'))
    void Promise.resolve().then(() => clock.setTimer(1, () => world.tell('a microtask of the dead')))
  })
  world.inside(process, () => world.tell('an event of the dead'))
  await world.pass(50)
  expect(world.told).toEqual(['0 alive', '0 dead', '0 running on'])
})

test('a fault counts only calls of its kind, and can be cancelled', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  process.arm('timer', 1, () => process.die())
  world.inside(process, () => clock.monotonicMs())
  await world.pass(1)
  expect(process.alive).toBe(true)
  process.disarm()
  world.inside(process, () => clock.setTimer(1, () => undefined))
  await world.pass(5)
  expect(process.alive).toBe(true)
  process.arm('any', 3, () => process.die())
  world.inside(process, () => {
    clock.monotonicMs()
    clock.monotonicMs()
    expect(process.alive).toBe(true)
    clock.monotonicMs()
  })
  await world.pass(1)
  expect(process.alive).toBe(false)
})

test('a process that is stopped inside an event finishes it when it resumes, with the clock of that time', async () => {
  const world = stage()
  const [{ process, clock }, b] = [world.add('a'), world.add('b')]
  const readings: number[] = []
  process.arm('timer', 1, () => process.stopHalfWay(100))
  world.inside(process, () => {
    readings.push(clock.monotonicMs())
    process.act(() => world.tell('before'))
    clock.setTimer(10, () => world.tell('timer'))
    readings.push(clock.monotonicMs())
    process.act(() => world.tell('after'))
    void Promise.resolve().then(() => {
      readings.push(clock.monotonicMs())
      process.act(() => world.tell('in a microtask'))
    })
  })
  world.scheduler.put(new Input(process, () => world.tell('frame of 50')), 50)
  world.scheduler.put(new Input(b.process, () => world.tell('another process')), 60)
  await world.pass(200)
  expect(readings).toEqual([1000, 1100, 1100])
  expect(world.told).toEqual([
    '0 before',
    '60 another process',
    '100 after',
    '100 in a microtask',
    '100 frame of 50',
    '110 timer',
  ])
})

test('a process that is killed while it is stopped inside an event does nothing more', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  process.arm('clock', 1, () => process.stopHalfWay(100))
  world.inside(process, () => {
    clock.monotonicMs()
    process.act(() => world.tell('after'))
  })
  await world.pass(50)
  process.die()
  await world.pass(100)
  expect(world.told).toEqual([])
})

test('an outside reader sees the present clock of a process that is stopped inside an event', async () => {
  const world = stage()
  const { process, clock } = world.add('a')
  process.arm('clock', 1, () => process.stopHalfWay(100))
  world.inside(process, () => clock.monotonicMs())
  await world.pass(50)
  expect(clock.inspect(() => clock.monotonicMs())).toBe(1050)
})
