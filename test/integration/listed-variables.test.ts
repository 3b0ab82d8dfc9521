/** Under `deno run --allow-env=A,B`, reading any other environment variable throws. */
import { fileURLToPath } from 'node:url'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { kubernetes } from '../../src/backends/kubernetes.ts'
import { consulToken } from '../../src/clients/consul/token.ts'
import { createElection } from '../../src/election/election.ts'
import { loggerOf } from '../../src/election/logger.ts'
import { shutdownSignal } from '../../src/election/shutdown-signal.ts'
import { fenceFromEnvironment } from '../../src/fencing/guard.ts'
import { hideSecrets } from '../../src/input/secrets.ts'
import { drainFolder } from '../../src/system/drain-folder.ts'
import { backendFromUrl } from '../../src/url/index.ts'
import { ScriptedArbiter } from '../support/scripted-arbiter.ts'

const source = fileURLToPath(new URL('../../src/', import.meta.url))
const realEnv = process.env
afterEach(() => void (process.env = realEnv))

/** Lets the library read only these variables. Node.js and the test runner may still read all of them. */
function allowOnly(allowed: Readonly<Record<string, string>> = {}): void {
  const read = (_: object, name: string): string | undefined => {
    if (name in allowed) return allowed[name]
    const caller = new Error('who reads it?').stack?.split('\n')[2]
    if (caller?.includes(source) === true) throw new Error(`Requires env access to "${name}"`)
    return realEnv[name]
  }
  process.env = new Proxy<NodeJS.ProcessEnv>(realEnv, { get: read, has: read as () => never })
}

describe('a variable that the library can do without counts as unset', () => {
  it.for([{}, { MANDATE_ELECTION: 'billing' }])('for a standby that may read %o', async (allowed) => {
    allowOnly(allowed)
    const arbiter = new ScriptedArbiter()
    const logger = { info: vi.fn<() => void>(), warn: vi.fn<() => void>() }
    const election = createElection({ name: 'billing', backend: arbiter.backend, logger })
    const campaigning = election.campaign()
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.on.waiting()
    await arbiter.clock.advanceAsync(0)
    for (const observer of [...arbiter.observers]) observer.led({ id: 'other', token: 7n, metadata: {} })
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.win(8n)
    expect((await campaigning).token).toBe(8n)
    expect(logger.warn).not.toHaveBeenCalled()
  })

  it('for the default logger', () => {
    allowOnly()
    expect(loggerOf(undefined)).not.toBeNull()
  })

  it('for shutdownSignal()', () => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      const before = process.listeners(signal)
      onTestFinished(() => {
        for (const each of process.listeners(signal)) if (!before.includes(each)) process.off(signal, each)
      })
    }
    allowOnly()
    expect(shutdownSignal().aborted).toBe(false)
  })

  it('for hiding secrets, which still hides those that it may read', () => {
    allowOnly({ CONSUL_HTTP_TOKEN: '0123456789' })
    expect(hideSecrets('0123456789 at redis://app:hunter2@db')).toBe('*** at redis://app:***@db')
  })
})

it.for<[string, () => unknown]>([
  ['MANDATE_DRAIN_FOLDER', () => drainFolder(process.env)],
  ['MANDATE_SELF', () => backendFromUrl('raft://a@127.0.0.1:1')],
  ['MANDATE_ETCD_PASSWORD', () => backendFromUrl('etcd://127.0.0.1:1?user=app')],
  ['MANDATE_ZOOKEEPER_AUTH', () => backendFromUrl('zookeeper://127.0.0.1:1')],
  ['CONSUL_HTTP_TOKEN', () => consulToken(undefined)],
  ['MANDATE_TOKEN', () => fenceFromEnvironment()],
  ['KUBECONFIG', () => createElection({ name: 'billing', backend: kubernetes(), logger: false }).campaign()],
])(
  '%s chooses a store, an identity, a credential or a folder, so it must be readable',
  async ([name, use]) => {
    allowOnly()
    await expect((async () => use())()).rejects.toThrow(`Requires env access to "${name}"`)
  },
)
