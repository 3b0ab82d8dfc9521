/** Every common option has its effect on every store. None of these backends connects. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { refusalOf } from '../../test/support/refusal.ts'
import type { Backend } from '../contract/backend.ts'
import type { CommonOptions } from '../contract/common-options.ts'
import { defineRecordStore } from '../runtime/record-store/define-record-store.ts'
import { systemClock } from '../system/clock.ts'
import { systemRandom } from '../system/random.ts'
import { consul } from './consul.ts'
import { etcd } from './etcd.ts'
import { kubernetes } from './kubernetes.ts'
import { local } from './local.ts'
import { mongodb } from './mongodb.ts'
import { mysql } from './mysql.ts'
import { postgres } from './postgres.ts'
import { redis } from './redis.ts'
import { zookeeper } from './zookeeper.ts'

const server = '127.0.0.1:1'
const unused = () => Promise.reject(new Error('the store was called'))
const stores = {
  postgres: (options) => postgres({ database: `postgres://${server}/app`, ...options }),
  mysql: (options) => mysql({ database: `mysql://${server}/app`, ...options }),
  redis: (options) => redis({ database: `redis://${server}`, ...options }),
  mongodb: (options) => mongodb({ database: `mongodb://${server}/app`, ...options }),
  etcd: (options) => etcd({ endpoints: [server], ...options }),
  consul: (options) => consul({ address: server, ...options }),
  zookeeper: (options) => zookeeper({ servers: [server], ...options }),
  kubernetes: (options) => kubernetes({ kubeconfig: '/unused', ...options }),
  local: (options) => local({ folder: '/unused', ...options }),
  'a record store': (options) => defineRecordStore({ scope: 'test', read: unused, write: unused }, options),
} satisfies Record<string, (options: CommonOptions) => Backend>

describe.each(Object.entries(stores))('%s', (_name, create) => {
  it('uses the clock, the drift, the randomness, the id and the listener that it is given', () => {
    const random = systemRandom()
    const onBackgroundFailure = vi.fn()
    const clock = { ...systemClock(), wallMs: () => 42 }
    const backend = create({ clock, random, onBackgroundFailure, maxClockDrift: 0.02, candidateId: 'web-1' })
    expect(backend).toMatchObject({ timing: { maxClockDrift: 0.02 }, defaultCandidateId: 'web-1' })
    expect(backend.env.clock.wallMs()).toBe(42)
    expect(backend.env.random).toBe(random)
    const failure = { during: 'testing', error: new Error('failed') }
    backend.env.report(failure)
    expect(onBackgroundFailure).toHaveBeenCalledWith(failure)
  })

  // On macOS a step cannot be told from a suspend.
  it.runIf(process.platform === 'linux').each([
    ['lose', true],
    ['ignore', false],
  ] as const)('follows onClockStep: %s', (onClockStep, isLeaseOver) => {
    const hourMs = 3_600_000
    const { clock } = create({ onClockStep }).env
    const before = clock.holderInstant()
    const stepped = vi.spyOn(Date, 'now').mockReturnValue(new Date().getTime() + hourMs)
    onTestFinished(() => stepped.mockRestore())
    expect(clock.elapsedMs(before) > hourMs / 2).toBe(isLeaseOver)
  })

  it.each(
    Object.entries({ maxClockDrift: 5, onClockStep: 'never', candidateId: '', onBackgroundFailure: 'log' }),
  )('refuses a wrong %s', (option, value) => {
    expect(() => create({ [option]: value })).toThrow(refusalOf(option))
  })
})

it.each(['etcd', 'consul', 'zookeeper'] as const)('%s takes a boolean as tls', (name) => {
  const withTls = (tls: unknown) => () => stores[name]({ tls } as CommonOptions)
  expect(withTls(true)).not.toThrow()
  expect(withTls(false)).not.toThrow()
  expect(withTls('true')).toThrow(refusalOf('tls'))
})
