// Databases on loopback. They flush to disk as they do by default, except for Redis, which keeps nothing.
// `disconnect` makes the server close the connections from some ports, and resolves with the instant of that request.
import { execFile } from 'node:child_process'
import { chownSync } from 'node:fs'
import { promisify } from 'node:util'
import { newMariadb } from '../../scripts/servers/mariadb.mjs'
import { now } from '../harness/figures.mjs'
import { freePorts, temporaryFolder } from '../harness/processes.mjs'
import { answerTo, flags, installed, serve } from './serve.mjs'

/** Databases refuse to run as root, so they run as `nobody`. */
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}

function folderOfUser() {
  const folder = temporaryFolder()
  if (user.uid !== undefined) chownSync(folder, user.uid, user.gid)
  return folder
}

export async function postgres({ connections = 300 } = {}) {
  const { programs } = installed('postgres')
  const cwd = folderOfUser()
  await promisify(execFile)(programs.initdb, ['-D', cwd, '-U', 'mandate', '-A', 'trust'], { ...user, cwd })
  const [port] = await freePorts(1)
  const url = `postgres://mandate@127.0.0.1:${port}/postgres`
  const { default: pg } = await import('pg')
  const isReady = async () => {
    const client = new pg.Client(url)
    await client.connect()
    await client.end()
    return true
  }
  const args = ['-D', cwd, '-k', '', '-p', String(port), '-c', `max_connections=${connections}`]
  // After SIGKILL its shared memory would stay allocated.
  const close = await serve(programs.postgres, args, { ...user, cwd, isReady, stopWith: 'SIGQUIT' })
  async function disconnect(ports) {
    const client = new pg.Client(url)
    await client.connect()
    try {
      const { rows } = await client.query('SELECT pid FROM pg_stat_activity WHERE client_port = ANY($1)', [
        ports,
      ])
      if (rows.length === 0) throw new Error('there was no connection to close')
      const at = now()
      await client.query('SELECT pg_terminate_backend(unnest($1::int[]))', [rows.map(({ pid }) => pid)])
      return at
    } finally {
      await client.end()
    }
  }
  return { port, url, close, disconnect }
}

export async function mysql({ flushes = true } = {}) {
  const cwd = folderOfUser()
  const options = ['--no-defaults', ...flags({ datadir: folderOfUser(), tmpdir: cwd })]
  const { program, args, env } = await newMariadb(installed('mariadb'), { options, cwd, ...user })
  const [port] = await freePorts(1)
  const url = `mysql://mandate@127.0.0.1:${port}/app`
  const { createConnection } = await import('mysql2/promise')
  const isReady = async () => {
    await (await createConnection(url)).end()
    return true
  }
  const settings = flags({
    port,
    'bind-address': '127.0.0.1',
    socket: `${cwd}/socket`,
    'skip-name-resolve': 1,
    'innodb-flush-log-at-trx-commit': Number(flushes),
  })
  return { port, url, close: await serve(program, [...args, ...settings], { ...user, cwd, env, isReady }) }
}

/** A replica set of one, because a standalone server has no transactions. */
export async function mongodb({ flushes = true } = {}) {
  const { programs } = installed('mongodb')
  const [port] = await freePorts(1)
  const url = `mongodb://127.0.0.1:${port}/app?directConnection=true`
  const { MongoClient } = await import('mongodb')
  const members = [{ _id: 0, host: `127.0.0.1:${port}` }]
  const isReady = async () => {
    await using client = new MongoClient(url, { serverSelectionTimeoutMS: 1000 })
    const admin = client.db('admin')
    const { setName, isWritablePrimary } = await admin.command({ hello: 1 })
    if (setName === undefined)
      await admin.command({
        replSetInitiate: { _id: 'bench', members, writeConcernMajorityJournalDefault: flushes },
      })
    return isWritablePrimary
  }
  const args = flags({ port, bind_ip: '127.0.0.1', dbpath: temporaryFolder(), replSet: 'bench' })
  return { port, url, close: await serve(programs.mongod, [...args, '--nounixsocket'], { isReady }) }
}

export async function redis() {
  const { programs } = installed('redis')
  const [port] = await freePorts(1)
  const args = ['--port', String(port), '--dir', temporaryFolder(), '--save', '', '--bind', '127.0.0.1']
  const close = await serve(programs.redis, args, {
    argv0: 'redis-server',
    env: { LD_LIBRARY_PATH: programs.libraries },
    isReady: async () => (await answerTo('PING\r\n', port)).startsWith('+PONG'),
  })
  async function disconnect(ports) {
    const at = now()
    const answers = await answerTo(
      ports.map((each) => `CLIENT KILL ADDR 127.0.0.1:${each}\r\n`).join(''),
      port,
    )
    if (!answers.includes(':1')) throw new Error('there was no connection to close')
    return at
  }
  return { port, url: `redis://127.0.0.1:${port}`, close, disconnect }
}
