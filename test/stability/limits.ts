/** The least and the greatest value that each input accepts. They are found by trying values on the product. */
import { createMandate, type Mandate } from '../../src/app/index.ts'
import { local } from '../../src/backends/local.ts'
import { mongodb } from '../../src/backends/mongodb.ts'
import { mysql } from '../../src/backends/mysql.ts'
import { postgres } from '../../src/backends/postgres.ts'
import { redis } from '../../src/backends/redis.ts'
import type { Setting } from '../../src/cli/config/setting.ts'
import { settings } from '../../src/cli/config/settings.ts'
import { createElection, isMandateError, type Backend } from '../../src/index.ts'
import { testCluster } from '../../src/testing/index.ts'
import { isStable } from './cli-names.ts'
import { untilAborted } from './until-aborted.ts'

/** The search begins at a value that is `valid`, and takes an input that accepts `ceiling` to have no upper limit. */
interface Scale {
  readonly valid: number
  readonly ceiling: number
}
const MS: Scale = { valid: 10_000, ceiling: 100 * 365 * 86_400_000 }
const COUNT: Scale = { valid: 2, ceiling: 1000 }
const LENGTH: Scale = { valid: 20, ceiling: 100_000 }

const NOW_MS = 1_700_000_000_000
const YEARLY = '0 3 1 1 *'
const REFUSALS = ['INVALID_OPTIONS', 'INVALID_NAME', 'LIMIT_EXCEEDED']

/** Throws or rejects if the product refuses `n`. */
type Use = (n: number, shop: Mandate, backend: Backend) => unknown

const work = (): void => undefined
const text = (length: number): string => 'x'.repeat(length)
const join = (shop: Mandate, keys: readonly string[], options = {}) =>
  shop.spread('tenants', keys, (_key, leadership) => untilAborted(leadership), options)
const open = (backend: Backend, options: object) =>
  createMandate({ name: 'other', backend, ...options }).close()
/** A backend does not connect before its first use. */
const leaseOf = (create: typeof mysql | typeof mongodb | typeof redis, url: string) =>
  [MS, (leaseMs: number) => create({ database: url, leaseMs, logger: false }).close()] as const

const INPUTS: Readonly<Record<string, readonly [Scale, Use]>> = {
  'application name': [LENGTH, (n, _, backend) => open(backend, { name: text(n) })],
  'application drainMs': [MS, (drainMs, _, backend) => open(backend, { drainMs })],
  'candidate id': [LENGTH, (n, _, backend) => open(backend, { candidate: { id: text(n) } })],
  'candidate metadata': [
    LENGTH,
    (n, _, backend) => open(backend, { candidate: { metadata: { a: text(n) } } }),
  ],
  'election name': [LENGTH, (n, _, backend) => createElection({ name: text(n), backend }).close()],

  'cron expression': [
    LENGTH,
    (n, shop) => shop.cron('job', YEARLY.replace(' ', ' '.repeat(Math.max(0, n - 8))), work),
  ],
  'every interval': [MS, (ms, shop) => shop.every('job', ms, work)],
  'every interval-as-text': [MS, (ms, shop) => shop.every('job', `${ms}ms`, work)],
  'job name': [LENGTH, (n, shop) => shop.cron(text(n), YEARLY, work)],
  'job catchUpMs': [MS, (catchUpMs, shop) => shop.cron('job', YEARLY, work, { catchUpMs })],
  'job retries': [COUNT, (retries, shop) => shop.cron('job', YEARLY, work, { retries })],
  'job timeoutMs': [MS, (timeoutMs, shop) => shop.cron('job', YEARLY, work, { timeoutMs })],
  'run tick-ahead': [MS, (ms, shop) => shop.run('job', NOW_MS + ms, work)],

  'lock name': [LENGTH, (n, shop) => shop.lock(text(n), work)],
  'lock names': [
    COUNT,
    (length, shop) =>
      shop.lock(
        Array.from({ length }, (_, at) => `order:${at}`),
        work,
      ),
  ],
  'lock timeoutMs': [MS, (timeoutMs, shop) => shop.lock('import', work, { timeoutMs })],
  'lock waitMs': [MS, (waitMs, shop) => shop.lock('import', work, { waitMs })],

  'loop name': [LENGTH, (n, shop) => shop.loop(text(n), untilAborted)],
  'loop drainMs': [MS, (drainMs, shop) => shop.loop('relay', untilAborted, { drainMs })],
  'spread key': [LENGTH, (n, shop) => join(shop, [text(n)])],
  'spread refreshMs': [MS, (refreshMs, shop) => join(shop, [], { refreshMs })],
  'spread settleMs': [MS, (settleMs, shop) => join(shop, [], { settleMs })],

  'local leaseMs': [MS, (leaseMs) => local({ folder: '/shop', leaseMs }).close()],
  'mongodb leaseMs': leaseOf(mongodb, 'mongodb://127.0.0.1/shop'),
  'mysql leaseMs': leaseOf(mysql, 'mysql://127.0.0.1/shop'),
  'postgres leaseMs': leaseOf(postgres as typeof redis, 'postgres://127.0.0.1/shop'),
  'redis leaseMs': leaseOf(redis, 'redis://127.0.0.1'),
}

/** How a number is written for a flag, by the placeholder of its value. */
const FLAG_VALUES: Readonly<Record<string, readonly [Scale, (n: number) => string]>> = {
  '<count>': [{ valid: 2, ceiling: 1e9 }, String],
  '<duration>': [MS, (ms) => `${ms}ms`],
  '<id>': [LENGTH, text],
}

export async function limits(): Promise<string[]> {
  const lines: string[] = []
  for (const [name, [scale, use]] of Object.entries(INPUTS))
    lines.push(...(await limitsOf(name, scale, (n) => isAccepted(use, n))))
  for (const setting of Object.values<Setting>(settings).filter(isStable)) {
    const [flag = '', placeholder = ''] = setting.flag.split(' ')
    const [scale, write] = FLAG_VALUES[placeholder] ?? []
    if (scale && write) lines.push(...(await limitsOf(flag, scale, (n) => setting.parse(write(n)).ok)))
  }
  return lines.map((line) => `limit ${line}`)
}

async function limitsOf(
  name: string,
  { valid, ceiling }: Scale,
  accepts: (n: number) => boolean | Promise<boolean>,
): Promise<string[]> {
  if (!(await accepts(valid))) throw new Error(`${name} refuses ${valid}`)
  async function lastAcceptedBefore(end: number): Promise<number> {
    if (await accepts(end)) return end
    let [accepted, refused] = [valid, end]
    while (Math.abs(accepted - refused) > 1) {
      const middle = Math.round((accepted + refused) / 2)
      if (await accepts(middle)) accepted = middle
      else refused = middle
    }
    return accepted
  }
  const [least, greatest] = [await lastAcceptedBefore(0), await lastAcceptedBefore(ceiling)]
  const takesInfinity = ceiling === MS.ceiling && (await accepts(Infinity))
  return [
    `${name} from ${least}`,
    `${name} up to ${greatest === ceiling ? 'any' : greatest}`,
    ...(takesInfinity ? [`${name} may be Infinity`] : []),
  ]
}

async function isAccepted(use: Use, n: number): Promise<boolean> {
  const cluster = testCluster({ now: NOW_MS })
  const { backend } = cluster.process('a')
  const shop = createMandate({ name: 'shop', backend, timezone: 'UTC' })
  const errors: unknown[] = []
  Promise.try(use, n, shop, backend).catch((error: unknown) => errors.push(error))
  // A call that has not failed a moment later has passed the checks of its input.
  await cluster.advance(10)
  const [error] = errors
  await cluster.run(shop.close())
  if (error === undefined) return true
  if (isMandateError(error) && REFUSALS.includes(error.code)) return false
  throw new Error(`the value ${n} has an unexpected effect`, { cause: error })
}
