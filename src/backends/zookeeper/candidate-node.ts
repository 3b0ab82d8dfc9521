/** The znode of one candidacy. Each call makes one attempt, and picks up whatever an earlier attempt left behind. */
import { electionPath, ownPath } from '../../clients/zookeeper/layout.ts'
import type { Metadata } from '../../contract/backend.ts'
import { isStoredAsLock } from '../../lock-contract/recognition.ts'
import { isZooKeeperError, unlessRefused } from '../../clients/zookeeper/error-codes.ts'
import { newGuid } from './dialects.ts'
import type { ZooKeeperHost } from './host.ts'

export interface Znode {
  readonly name: string
  readonly path: string
  readonly czxid: bigint
}

interface NewZnode extends Znode {
  /** Whether the answers to this call have shown that the election never had another candidate. */
  readonly isFirstEver?: boolean
}

export class CandidateNode {
  readonly guid: string
  readonly #host: ZooKeeperHost
  readonly #election: string
  /** The node's path, without the number that the server appends. */
  readonly #prefix: string
  #node: Znode | undefined
  #isRequested = false
  #hasMetadata = false

  constructor(host: ZooKeeperHost, election: string) {
    const { client, env, dialect, candidateId } = host
    this.#host = host
    this.#election = election
    this.guid = newGuid(candidateId, client.timeoutMs, env.random)
    this.#prefix = `${electionPath(election)}/${dialect.prefix(this.guid)}`
  }

  /** The node's path, or undefined until it has been created. */
  get path(): string | undefined {
    return this.#node?.path
  }

  /** @throws ZooKeeperError */
  async create(metadata: Metadata): Promise<NewZnode> {
    const withElection = this.#isLock && !this.#isRequested && (await this.#createWithElection(metadata))
    if (withElection) return withElection
    if (!this.#hasMetadata && Object.keys(metadata).length > 0) await this.writeMetadata(metadata)
    // A create whose answer was lost may have succeeded. A second node would wait for the first one forever
    // (CURATOR-45).
    this.#node ??= await this.#find()
    if (this.#node !== undefined) return this.#node
    this.#isRequested = true
    // An empty election can be deleted at any time, even between its creation and that of the node.
    for (;;) {
      this.#node = await unlessRefused(this.#createNode(), 'NONODE')
      if (this.#node !== undefined) return this.#node
      await this.#createElection()
    }
  }

  /** Call this once the node is known to be gone. */
  forget(): void {
    this.#node = undefined
    this.#isRequested = false
  }

  /**
   * Writes the metadata. Once the candidate has a node, the write checks that it still exists, so a former leader
   * writes nothing.
   * @throws ZooKeeperError
   */
  async writeMetadata(metadata: Metadata): Promise<void> {
    const { client, acl } = this.#host
    const path = `${ownPath}/${this.guid}`
    const data = Buffer.from(JSON.stringify(metadata))
    const check =
      this.#node === undefined ? [] : [{ op: 'check', path: this.#node.path, version: -1 } as const]
    try {
      await client.multi([
        ...check,
        this.#hasMetadata
          ? { op: 'setData', path, data, version: -1 }
          : { op: 'create', path, data, acl, mode: 'ephemeral' },
      ])
      this.#hasMetadata = true
    } catch (error) {
      // An earlier attempt succeeded, and its answer was lost.
      if (!isZooKeeperError(error, 'NODEEXISTS')) throw error
      this.#hasMetadata = true
      await this.writeMetadata(metadata)
    }
  }

  /** @throws ZooKeeperError */
  async remove(): Promise<'released' | 'absent'> {
    const { client } = this.#host
    const node = this.#node ?? (await this.#find())
    // If this fails, the metadata is removed with the session.
    if (this.#hasMetadata) void client.delete(`${ownPath}/${this.guid}`).catch(() => undefined)
    if (node === undefined) return 'absent'
    const deleting = client.delete(node.path)
    // The servers remove only 10,000 empty containers a minute, which locks can outrun. This fails if another waits.
    if (this.#isLock) void client.delete(electionPath(this.#election)).catch(() => undefined)
    try {
      await deleting
      return 'released'
    } catch (error) {
      if (isZooKeeperError(error, 'NONODE', 'SESSIONEXPIRED')) return 'absent'
      throw error
    }
  }

  get #isLock(): boolean {
    return isStoredAsLock(this.#election)
  }

  /**
   * A free lock has no election, so this sends all three requests together, which the server carries out in order.
   * Resolves with undefined if the election is missing all the same.
   */
  async #createWithElection(metadata: Metadata): Promise<NewZnode | undefined> {
    this.#isRequested = true
    const writing = this.writeMetadata(metadata)
    const opening = this.#createContainer()
    const creating = unlessRefused(this.#createNode(), 'NONODE')
    const [, opened] = await Promise.allSettled([writing, opening, creating])
    // The node is noted before any other failure is thrown, so that a release deletes it.
    const node = (this.#node = await creating)
    await writing
    if (node === undefined) return undefined
    // The servers number the children of a znode from 0, whoever creates them.
    const isFirstEver = opened.status === 'fulfilled' && this.#host.dialect.numberOf(node.name) === 0
    return { ...node, isFirstEver }
  }

  async #createNode(): Promise<Znode> {
    const { client, candidateId, acl } = this.#host
    const mode = 'ephemeral-sequential'
    const { path, stat } = await client.create(this.#prefix, Buffer.from(candidateId), { mode, acl })
    return znode(path, stat.czxid)
  }

  async #createElection(): Promise<void> {
    const { client, acl } = this.#host
    await client.createChroot(acl)
    await unlessRefused(this.#createContainer(), 'NODEEXISTS')
  }

  /** An election is a container, as in Curator. The servers remove it some time after its last child is gone. */
  #createContainer(): Promise<unknown> {
    const { client, acl } = this.#host
    return client.create(electionPath(this.#election), Buffer.alloc(0), { mode: 'container', acl })
  }

  /**
   * Finds the node by its guid. A `sync` comes first, so that no request from an earlier connection is still in
   * flight.
   */
  async #find(): Promise<Znode | undefined> {
    if (!this.#isRequested) return undefined
    const { client } = this.#host
    const [, paths] = await Promise.all([client.sync('/'), unlessRefused(this.#paths(), 'NONODE')])
    const path = paths?.find((each) => each.startsWith(this.#prefix))
    if (path === undefined) return undefined
    const stat = await unlessRefused(client.exists(path), 'NONODE')
    return stat && znode(path, stat.czxid)
  }

  /** Lists the nodes of all candidates, or only this session's if the full list is forbidden or too long. */
  async #paths(): Promise<readonly string[]> {
    const { client } = this.#host
    const parent = electionPath(this.#election)
    try {
      return (await client.getChildren(parent)).children.map((name) => `${parent}/${name}`)
    } catch (error) {
      if (!isZooKeeperError(error, 'NOAUTH', 'ANSWERTOOLONG')) throw error
      return client.getEphemerals(`${parent}/`)
    }
  }
}

function znode(path: string, czxid: bigint): Znode {
  return { name: path.slice(path.lastIndexOf('/') + 1), path, czxid }
}
