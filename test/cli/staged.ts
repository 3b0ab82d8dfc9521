/** A test with processes of its own, so that several can run together: `describe(…, { concurrent: true }, …)`. */
import { test as base } from 'vitest'
import type { TestAPI } from 'vitest'
import { Stage } from './processes.ts'

/** Each test starts at least three processes. Two cores must not be so busy that a lease of a second is lost. */
const atOnce = 4

let playing = 0
const waiting: (() => void)[] = []

async function enter(): Promise<void> {
  if (playing === atOnce) await new Promise<void>((resolve) => waiting.push(resolve))
  else playing++
}

function leave(): void {
  const next = waiting.shift()
  if (next === undefined) playing--
  else next()
}

export const test: TestAPI<{ stage: Stage }> = base.extend<{ stage: Stage }>({
  stage: async ({ task: _task }, use) => {
    await enter()
    const stage = new Stage()
    try {
      await use(stage)
    } finally {
      await stage.close()
      leave()
    }
  },
})

/**
 * Gives `run` a lease of one minute, unless the test passes `--lease`. The default of 3 s is too short for a busy
 * machine, where a stall of one second would stop the command.
 */
export const testWithLongLease: typeof test = test.extend<{ stage: Stage }>({
  stage: async ({ stage }, use) => {
    stage.env = { MANDATE_LEASE: '1m' }
    await use(stage)
  },
})
