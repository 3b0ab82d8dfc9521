/** Owns a replica's port and data directory, which outlive the cluster that it is in. */
import { lastingListener, type LastingListener } from '../../cluster/discovery/shared-listener.ts'
import { ramStorage } from '../../cluster/discovery/ram-storage.ts'
import { Replica } from '../../cluster/discovery/replica.ts'
import type { ReplicaOptions } from '../../cluster/discovery/replica-options.ts'
import { peerIdOf, type ClusterPlan } from '../../cluster/wire/discovery-messages.ts'
import { mayActAs } from '../../cluster/links/identity.ts'
import { PeerListener, type DiscoveryHandler } from '../../cluster/links/listener.ts'
import { logStorage } from '../../cluster/log/log-storage.ts'
import { openReplicaFolder } from '../../cluster/log/replica-folder.ts'
import type { LogRecord } from '../../cluster/wire/disk-format.ts'
import { MandateError } from '../../../errors.ts'
import type { Connector } from '../../../seams/connector.ts'
import type { Storage } from '../../../seams/storage.ts'
import type { BackendEnv } from '../../../contract/backend.ts'

export interface ReplicaProcessOptions extends Omit<
  ReplicaOptions,
  'saved' | 'save' | 'hasDisk' | 'clock' | 'random'
> {
  readonly dataDir: string | undefined
  readonly listen: string
  readonly connector: Connector
  /** Another replica has stopped, or an operator has sent a command. */
  othersChanged(): void
}

export interface ReplicaProcess {
  readonly replica: Replica
  readonly listener: LastingListener
  /** Where the others reach it: the address at which it has found itself, or else that of its listener. */
  address: string
  readonly onDiscoveryRequest: DiscoveryHandler
  /** Answers the discovery requests of other replicas, until a cluster takes over the port. */
  listen(): Promise<void>
  /** `cluster` is the id used in handshakes. */
  storageFor(plan: ClusterPlan, cluster: string): Storage<LogRecord>
  /** Records that the log for the replica's cluster now exists. */
  hasBegun(): void
  close(): Promise<void>
}

/** @throws ADDRESS_IN_USE, INSECURE_LISTENER, DATA_DIR_IN_USE, DATA_CORRUPT, … */
export async function startReplica(options: ReplicaProcessOptions, env: BackendEnv): Promise<ReplicaProcess> {
  const { id, cluster, dataDir, listen, connector } = options
  const { clock, random } = env
  const report = env.report.bind(env)
  const folder = dataDir === undefined ? undefined : await openReplicaFolder(dataDir)
  if (folder?.weakness !== undefined) report({ during: 'locking the data folder', error: folder.weakness })
  try {
    const listener = await lastingListener(connector, listen)
    const replica = new Replica({
      ...options,
      clock,
      random,
      saved: folder?.saved ?? null,
      hasDisk: folder !== undefined,
      save: (saved) => folder?.save(saved),
    })
    const onDiscoveryRequest: DiscoveryHandler = ({ proposal, bootstrap, news, recover }, identity) => {
      try {
        if (proposal !== null && mayActAs(identity, 'peer')) replica.offered(proposal)
        if (bootstrap) replica.bootstrap()
        if (recover === true && replica.memory.giveUpMissing()) {
          const message = `replica '${id}' leaves its cluster, because an operator has abandoned the missing voters`
          report({ during: 'mandate recover', error: new MandateError('BACKEND_UNAVAILABLE', message, {}) })
        }
        if (news?.isStopping === true && mayActAs(identity, 'peer')) replica.memory.departed(news.storageId)
        if (bootstrap || recover === true || news !== undefined) options.othersChanged()
      } catch (error) {
        report({ during: 'bootstrapping a cluster', error })
      }
      return replica.advertised
    }
    const waits = (): string =>
      replica.memory.condition.is === 'lost'
        ? `replica '${id}' is in no cluster yet: ${replica.advertised.waits ?? 'it is looking for one'}`
        : `replica '${id}' has no vote, because it has no data of this cluster`
    const refuse = () => ({ code: 'BACKEND_UNAVAILABLE', message: waits() }) as const
    let lastReported: string | undefined
    const peerListener = new PeerListener({
      listen,
      connector: listener,
      clock,
      greeter: { self: id, cluster, peers: [id], waits },
      events: {
        peer: refuse,
        client: refuse,
        onDiscoveryRequest,
        turnedAway: (remote, { code, message }) => {
          if (lastReported === message || code === 'TIMEOUT' || code === 'BACKEND_UNAVAILABLE') return
          lastReported = message
          report({ during: 'handshakes', error: new Error(`${remote}: ${message}`) })
        },
        failed: (error) => report({ during: 'accepting connections', error }),
      },
    })
    await peerListener.start()
    return {
      replica,
      listener,
      onDiscoveryRequest,
      address: listener.address,
      listen: () => peerListener.start(),
      storageFor: (plan, name) => {
        if (folder === undefined) return ramStorage({ clock, random })
        const storage = logStorage({
          dataDir: folder.logOf(plan),
          cluster: name,
          peer: peerIdOf(replica.advertised),
          random,
          clock,
          report,
        })
        const open = storage.open.bind(storage)
        storage.open = async () => {
          const recovered = await open()
          if (!folder.hasLog || recovered.earlier.length > 0) return recovered
          // The log is gone, so the replica may have voted in this cluster and forgotten how.
          await storage.close()
          replica.leave()
          throw new MandateError(
            'BACKEND_UNAVAILABLE',
            `replica '${id}' has lost its log, and reinitializes`,
            {},
          )
        }
        return storage
      },
      hasBegun: () => folder?.logBegun(),
      close: async () => {
        await peerListener.close()
        await listener.close()
        await folder?.close()
      },
    }
  } catch (error) {
    await folder?.close()
    throw error
  }
}
