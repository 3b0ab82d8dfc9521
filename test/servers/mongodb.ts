/** A real MongoDB: a standalone server, a replica set or a sharded cluster. */
import { dirname, join } from 'node:path'
import { MongoClient } from 'mongodb'
import { Ensemble, memoryOrTmpdir, ServerMember, sitesFor } from './ensemble.ts'
import { programOf, requiredServer } from './required-server.ts'
import { ServerProcess } from './server-process.ts'

/** `address` is that of a member, or of a proxy in front of it. The client uses no other member. */
export const urlOf = (address: string): string => `mongodb://${address}/shop?directConnection=true`

const LIGHTER = ['--setParameter', 'diagnosticDataCollectionEnabled=false']

export class MongoServers extends Ensemble<MongoMember> {
  /** The server behind a router. */
  #shard: MongoServers | undefined
  #secondShard: MongoServers | undefined

  static standalone(...flags: readonly string[]): Promise<MongoServers> {
    return MongoServers.#start(1, flags)
  }

  static replicaSet(count: number, ...flags: readonly string[]): Promise<MongoServers> {
    return MongoServers.#replicaSet(count, flags, {
      electionTimeoutMillis: 3000,
      heartbeatIntervalMillis: 500,
    })
  }

  static replicaSetWithDefaultTiming(): Promise<MongoServers> {
    return MongoServers.#replicaSet(3, [], {})
  }

  /** Resolves when a member accepts writes and the others have finished their initial sync. */
  static async #replicaSet(
    count: number,
    flags: readonly string[],
    settings: object,
    name = 'test',
  ): Promise<MongoServers> {
    const servers = await MongoServers.#start(count, ['--replSet', name, ...flags])
    try {
      const members = servers.addresses.map((host, _id) => ({ _id, host }))
      await servers.first.run({ replSetInitiate: { _id: name, members, settings } })
      await Promise.all(servers.members.map((member) => member.synced()))
      await servers.first.process.until('led', async () => (await servers.leader()) !== undefined)
      return servers
    } catch (error) {
      await servers.close()
      throw error
    }
  }

  /** A router, in front of one server that is both the config server and the only shard. */
  static async sharded(): Promise<MongoServers> {
    const shard = await MongoServers.replicaSet(1, '--configsvr')
    let router: MongoServers | undefined
    try {
      router = await MongoServers.#start(1, ['--configdb', `test/${shard.address}`], 'mongos')
      router.#shard = shard
      await router.first.run({ transitionFromDedicatedConfigServer: 1 })
      return router
    } catch (error) {
      await (router ?? shard).close()
      throw error
    }
  }

  static async #start(count: number, flags: readonly string[], file = 'mongod'): Promise<MongoServers> {
    const program = join(dirname(programOf(requiredServer('mongodb'), 'mongod')), file)
    const isRouter = file === 'mongos'
    // Each test creates collections, and on a disk their many syncs stall the other tests.
    const parent = memoryOrTmpdir()
    const { folder, sites } = await sitesFor('mongodb', { count, portsEach: 1, parent })
    const members = sites.map(({ name, home, ports: [port = 0] }) => {
      const args = ['--port', `${port}`, '--bind_ip', '127.0.0.1', '--nounixsocket', ...LIGHTER]
      const storage = isRouter ? [] : ['--dbpath', home, '--wiredTigerCacheSizeGB', '0.25']
      const command = { program, args: [...args, ...storage, ...flags], cwd: home }
      return new MongoMember(name, port, new ServerProcess(name, command))
    })
    return new MongoServers(members, folder).begin()
  }

  get address(): string {
    return this.first.address
  }

  /** Lists all members, so that the client finds the primary. */
  get url(): string {
    return `mongodb://${this.addresses.join(',')}/shop`
  }

  /** Gives a sharded cluster a second shard, and creates this database there. */
  async addShardFor(database: string): Promise<void> {
    // A new database could otherwise go to the second shard too.
    await this.first.run({ enableSharding: 'shop', primaryShard: 'config' })
    this.#secondShard = await MongoServers.#replicaSet(1, ['--shardsvr'], {}, 'second')
    await this.first.run({ addShard: `second/${this.#secondShard.address}` })
    await this.first.run({ enableSharding: database, primaryShard: 'second' })
  }

  /** Kills the primary and starts it again. */
  async restart(): Promise<void> {
    if (this.#shard !== undefined) return this.#shard.restart()
    await (await this.leader()).restart()
    await this.leader()
  }

  override async close(): Promise<void> {
    await super.close()
    await this.#secondShard?.close()
    await this.#shard?.close()
  }
}

class MongoMember extends ServerMember {
  async serving(): Promise<void> {
    await this.process.until('serving', async () => (await this.run({ ping: 1 }))['ok'] === 1)
  }

  async synced(): Promise<void> {
    await this.process.until('in sync', async () => {
      const { isWritablePrimary, secondary } = await this.run({ hello: 1 })
      return isWritablePrimary === true || secondary === true
    })
  }

  async leads(): Promise<boolean> {
    return (await this.run({ hello: 1 }))['isWritablePrimary'] === true
  }

  /** Sends a command as an operator does. */
  async run(command: Readonly<Record<string, unknown>>): Promise<Readonly<Record<string, unknown>>> {
    await using client = new MongoClient(urlOf(this.address), { serverSelectionTimeoutMS: 1000 })
    return await client.db('admin').command(command)
  }
}
