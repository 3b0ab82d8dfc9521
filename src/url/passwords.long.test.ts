/** A generated password appears in no output, whichever backend it is given to and however badly it is escaped. */
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { consul } from '../backends/consul.ts'
import { etcd } from '../backends/etcd.ts'
import { mysql } from '../backends/mysql.ts'
import { postgres } from '../backends/postgres.ts'
import { raft } from '../backends/raft.ts'
import { redis } from '../backends/redis.ts'
import { zookeeper } from '../backends/zookeeper.ts'
import { resolveConfig } from '../cli/config/config.ts'
import { explain } from '../cli/reporting/explain.ts'
import { DatabaseUrl, printableUrl } from '../input/database-url.ts'
import { backendFromUrl } from './index.ts'

/** This marker is put between all special characters of a password, so that no part of it can leak unnoticed. */
const MARK = 'zq7x'
const signs = fc.array(fc.constantFrom(...`:/?#@&=%,; '"\\[]$+`.split('')), { maxLength: 3 })
const passwords = fc
  .tuple(fc.constantFrom(MARK, '12', ''), signs)
  .map(([start, all]) => start + all.map((sign) => sign + MARK).join(''))
  // With an @ and a later ?, the text may be a valid URL with a shorter password.
  .filter((password) => !/@.*\?.*=/.test(password))

/** These passwords begin like a port. */
const examples: [string][] = [[`12/${MARK}`], [`12?${MARK}=${MARK}`], [`12,${MARK},${MARK}`]]

async function outputsFor(url: string): Promise<string> {
  const outputs: unknown[] = [
    printableUrl(url),
    DatabaseUrl.parse(url),
    JSON.stringify(DatabaseUrl.parse(url)),
  ]
  const keep = (output: unknown): void => void outputs.push(output)
  const options = { onBackgroundFailure: keep }
  const calls = [
    () => backendFromUrl(url, options),
    () =>
      resolveConfig({ flags: { backend: url }, env: {}, cwd: '/' }).catch((error) => keep(explain(error))),
    () => postgres({ database: url, ...options }),
    () => mysql({ database: url, ...options }),
    () => redis({ database: url, ...options }),
    () => etcd({ endpoints: [url] }),
    () => consul({ address: url }),
    () => zookeeper({ servers: [url] }),
    () => raft({ peers: { a: url } }),
  ]
  for (const call of calls) await Promise.resolve().then<unknown>(call).catch(keep)
  return inspect(outputs, { depth: 6 })
}

it.each(['postgres', 'mysql', 'redis', 'etcd', 'consul', 'zk', 'k8s', 'raft', 'https'])(
  'the password of a %s URL is never shown',
  async (scheme) => {
    const staysHidden = fc.property(passwords, async (password) => {
      const escaped = encodeURIComponent(password)
      for (const rest of [
        `app:${password}@127.0.0.1:1/0`,
        `app:${escaped}@127.0.0.1:1`,
        `127.0.0.1:1?password=${escaped}`,
      ]) {
        const lines = (await outputsFor(`${scheme}://${rest}`)).split('\n')
        expect(lines.filter((line) => line.includes(MARK)).join('\n')).toBe('')
      }
    })
    await fc.assert(staysHidden, { seed: 1, numRuns: 20, examples })
  },
)
