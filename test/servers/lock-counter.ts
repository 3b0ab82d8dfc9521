/**
 * Three processes add to a counter in a file, which has no protection but their lock. One of them is far from the store,
 * and has to get its turns all the same. Then a holder is cut off, another is frozen, and the third is killed.
 * One caller in each process takes the lock as part of a list.
 */
import { fork } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { raft, type RaftOptions } from '../../src/backends/raft.ts'
import { peerIds } from '../cli/cluster.ts'
import { STORES, type RunningStore, type Store } from '../upgrade/stores.ts'
import type { CounterOptions } from './fixtures/lock-counter.ts'
import { FaultProxy } from './proxy.ts'

const LINE_BYTES = 40
const ADDRESS = /127\.0\.0\.1:\d+/g
/** Without a name, a cluster is identified by its addresses, which differ behind a proxy. */
const CLUSTER = 'locks'
const WAIT = { timeout: 90_000, interval: 100 }

/** The process that runs an earlier release, if one does. */
const OLD = 1

interface Settings {
  readonly leaseMs?: number
  /** Resolves with the folder of a built release, which one of the processes then runs. */
  readonly beside?: () => Promise<string>
}

export function playLockCounter(
  entry: Exclude<Store, 'paxos' | 'bully'>,
  { leaseMs = 2000, beside }: Settings = {},
): void {
  it(
    `a counter under a lock on ${entry} loses nothing to cuts, freezes and kills`,
    { timeout: 300_000 },
    async () => {
      const release = await beside?.()
      const folder = mkdtempSync(join(tmpdir(), 'mandate-lock-'))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const store: RunningStore = await STORES[entry](leaseMs, folder)
      onTestFinished(() => store.server?.close())
      const options: Record<string, unknown> =
        entry === 'raft' ? await startPeers(store) : { ...store.options(peerIds[0]) }
      // The client would otherwise learn the server's own address, and bypass the proxy.
      if (entry === 'mongodb') options['database'] = `${String(options['database'])}?directConnection=true`
      const file = join(folder, 'counter')
      writeFileSync(file, '')
      const lines = () => linesIn(file)
      const counters = await Promise.all(
        [0, 1, 2].map((id) =>
          startCounter(
            { id, entry, options, file, lineBytes: LINE_BYTES, release: id === OLD ? release : undefined },
            store,
          ),
        ),
      )
      const [far, frozen, killed] = counters as [Counter, Counter, Counter]
      const haveTurns = async (ids: readonly number[], count: number): Promise<void> => {
        const from = lines().length
        const turnsOf = (id: number): number =>
          new Set(
            lines()
              .slice(from)
              .flatMap((line) => (line.id === id ? line.token : [])),
          ).size
        await expect.poll(() => Math.min(...ids.map(turnsOf)), WAIT).toBeGreaterThanOrEqual(count)
      }

      for (const proxy of far.proxies) proxy.delay(10)
      await haveTurns([0, 1, 2], 1)
      await haveTurns([0, 1, 2], 2)
      const withLists = (): number => new Set(lines().flatMap(({ id, isList }) => (isList ? id : []))).size
      await expect.poll(withLists, WAIT).toBe(release === undefined ? 3 : 2)

      // On one machine there is no network to cut, and a frozen process keeps its lock.
      if (entry !== 'local') {
        await far.hold()
        for (const proxy of far.proxies) proxy.blackHole()
        await haveTurns([1, 2], 1)
        await expect.poll(() => far.said, WAIT).toContain('has stopped')
        await Promise.all(far.proxies.map((proxy) => proxy.heal()))
      }

      await frozen.hold()
      frozen.child.kill('SIGSTOP')
      if (entry === 'local') await new Promise((resolve) => setTimeout(resolve, 1.2 * leaseMs))
      else await haveTurns([2], 1)
      frozen.child.kill('SIGCONT')

      await killed.hold()
      killed.child.kill('SIGKILL')
      await haveTurns([0, 1], 1)

      const all = lines()
      expect(all.filter(({ value }, index) => value !== index + 1).slice(0, 3)).toEqual([])
      const isOutOfOrder = ({ token, id }: Line, index: number): boolean => {
        const before = all[index - 1]
        // The holders of one process of 0.13.0 may share a token.
        const mayShare = release !== undefined && id === OLD && before?.id === OLD
        return before !== undefined && (token < before.token || (token === before.token && !mayShare))
      }
      expect(all.filter(isOutOfOrder)).toEqual([])
    },
  )
}

interface Line {
  readonly value: number
  readonly token: bigint
  readonly id: number
  readonly isList: boolean
}

function linesIn(file: string): Line[] {
  return Array.from(
    readFileSync(file, 'utf8').matchAll(/^(\d+) (\d+) (\d) (\w+) *\n/gm),
    ([, value, token, id, kind]) => ({
      value: Number(value),
      token: BigInt(token!),
      id: Number(id),
      isList: kind === 'list',
    }),
  )
}

/** The peers run in this process, and the counters are their clients. Resolves with the options of a client. */
async function startPeers(store: RunningStore): Promise<Record<string, unknown>> {
  const all = peerIds.map((id) => ({ ...(store.options(id) as RaftOptions), cluster: CLUSTER }))
  const peers = all.map((options) => raft({ ...options, onBackgroundFailure: () => undefined }))
  onTestFinished(async () => void (await Promise.all(peers.map((peer) => peer.close()))))
  await Promise.all(peers.map((peer) => peer.start()))
  return { cluster: CLUSTER, peers: all[0]!.peers, timing: all[0]!.timing }
}

type Counter = Awaited<ReturnType<typeof startCounter>>

/** Each address of the store is replaced by that of a proxy, in the options and in a kubeconfig. */
async function startCounter(given: CounterOptions, { env = {} }: RunningStore) {
  const proxies: FaultProxy[] = []
  const throughProxies = async (text: string): Promise<string> => {
    const targets = [...new Set(text.match(ADDRESS))]
    const opened = await FaultProxy.toAll(targets)
    proxies.push(...opened)
    return text.replaceAll(ADDRESS, (target) => opened[targets.indexOf(target)]!.address)
  }
  const kubeconfig = `${given.file}.${given.id}.kubeconfig`
  if (env['KUBECONFIG'] !== undefined)
    writeFileSync(kubeconfig, await throughProxies(readFileSync(env['KUBECONFIG'], 'utf8')))
  const program = join(import.meta.dirname, 'fixtures/lock-counter.ts')
  const child = fork(program, [await throughProxies(JSON.stringify(given))], {
    env: { ...process.env, KUBECONFIG: kubeconfig },
    execArgv: [],
  })
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await Promise.all(proxies.map((proxy) => proxy.close()))
  })
  const said: unknown[] = []
  child.on('message', (message) => said.push(message))
  /** Resolves when the process holds the lock, which it then keeps until it loses it. */
  const hold = async (): Promise<void> => {
    child.send('hold')
    await expect.poll(() => said, WAIT).toContain('holds')
  }
  return { child, proxies, said, hold }
}
