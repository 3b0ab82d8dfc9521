/** All callers share one session with its timers, so a callback could see another caller's tenant or transaction. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { memory } from '../../src/backends/memory.ts'
import { postgres } from '../../src/backends/postgres.ts'
import { createElection } from '../../src/index.ts'

function scene() {
  const caller = new AsyncLocalStorage<string>()
  onTestFinished(() => caller.disable())
  /** The contexts in which each callback has run. */
  const seen: Record<string, (string | undefined)[]> = {}
  const note = (callback: string) => (): void => {
    seen[callback] = [...new Set(seen[callback]).add(caller.getStore())]
  }
  return { as: caller.run.bind(caller), seen, note }
}

it('each callback of an election runs in the context of the call that handed it over', async () => {
  const { as, seen, note } = scene()
  const backend = as('backend', () =>
    memory({ onBackgroundFailure: note('onBackgroundFailure'), timing: { leaseMs: 600_000 } }),
  )
  onTestFinished(() => backend.close())
  await as('stranger', () => createElection({ name: 'opens-the-session', backend }).campaign())
  const logger = { info: note('logger'), warn: note('logger') }
  const electionOf = (name: string) =>
    as('createElection', () =>
      createElection({ name, backend, logger, candidate: { health: note('health') } }),
    )
  const [led, started, campaigned] = [electionOf('lead'), electionOf('start'), electionOf('campaign')]

  const onError = (): 'stop' => (note('onError')(), 'stop')
  await as('lead', () => led.lead(() => Promise.reject(new Error('failed')), { onError })).catch(
    () => undefined,
  )
  await as('tryLead', () => led.tryLead(note('work of tryLead')))
  void as('lead', () =>
    led.lead(({ signal }) => {
      note('work')()
      signal.addEventListener('abort', note('abort listener'))
      return once(signal, 'abort')
    }),
  )
  const onLost = (): void => {
    note('onLost')()
    throw new Error('this is reported')
  }
  await as('start', () => started.start({ onElected: note('onElected'), onLost }))
  const { token } = await as('campaign', () =>
    campaigned.campaign({ onHandoverRequest: note('onHandoverRequest') }),
  )
  await as('observe', async () => {
    for await (const _ of campaigned.observe()) return note('observer')()
  })
  await expect.poll(() => Object.keys(seen)).toEqual(expect.arrayContaining(['work', 'onElected']))
  await as('stranger', () => backend.requestHandover!({ election: 'campaign', token, to: null }, {}))
  await as('stranger', () => backend.close())

  expect(seen).toEqual({
    onBackgroundFailure: ['backend'],
    logger: ['createElection'],
    health: ['createElection'],
    work: ['lead'],
    onError: ['lead'],
    'abort listener': ['lead'],
    'work of tryLead': ['tryLead'],
    onElected: ['start'],
    onLost: ['start'],
    onHandoverRequest: ['campaign'],
    observer: ['observe'],
  })
})

it("a function in `database` runs in the context of its backend's creation", async () => {
  const { as, seen, note } = scene()
  const database = (): string => {
    note('database')()
    throw new Error('no URL today')
  }
  const backend = as('backend', () => postgres({ database, onBackgroundFailure: () => undefined }))
  onTestFinished(() => backend.close())
  const reading = as('stranger', () => createElection({ name: 'billing', backend }).current())
  await expect(reading).rejects.toThrow('no URL today')
  expect(seen).toEqual({ database: ['backend'] })
})
