import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Task, TaskQueue } from './task-queue.ts'

class Named extends Task {
  readonly mark: number

  constructor(mark: number) {
    super(null, 'input')
    this.mark = mark
  }

  run(): void {
    // This function never runs here.
  }
}

function takenFrom(queue: TaskQueue): Task[] {
  const taken: Task[] = []
  for (let task = queue.take(); task !== undefined; task = queue.take()) taken.push(task)
  return taken
}

test('returns tasks by their time, and then in the order in which they were added', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 20 })), (times) => {
      const queue = new TaskQueue()
      times.forEach((at, index) => queue.put(new Named(index), at))
      const expected = times
        .map((at, index) => ({ at, index }))
        .toSorted((a, b) => a.at - b.at || a.index - b.index)
      expect(takenFrom(queue).map(({ mark }) => mark)).toEqual(expected.map(({ index }) => index))
    }),
  )
})

test('keeps all tasks in order while others are added and taken', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.integer({ min: 0, max: 9 }))), (steps) => {
      const queue = new TaskQueue()
      const model: { at: number; index: number }[] = []
      steps.forEach((at, index) => {
        if (at !== null) {
          queue.put(new Named(index), at)
          model.push({ at, index })
          return
        }
        model.sort((a, b) => a.at - b.at || a.index - b.index)
        expect(queue.take()?.mark).toBe(model.shift()?.index)
      })
      expect(queue.size).toBe(model.length)
    }),
  )
})

test('returns rescheduled tasks by their new times, and no cancelled ones', () => {
  const queue = new TaskQueue()
  const first = new Named(0)
  queue.put(first, 0)
  for (let mark = 1; mark < 20; mark++) queue.put(new Named(mark), mark)
  first.cancelled = true
  queue.reschedule((task) => 100 - task.at)
  expect(takenFrom(queue).map(({ mark }) => mark)).toEqual(
    Array.from({ length: 19 }, (_, index) => 19 - index),
  )
})
