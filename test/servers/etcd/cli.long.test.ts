/** The commands with a real etcd, as a user types them. */
import { constants } from 'node:fs'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../integration/loopback.ts'
import { Stage, job, until, type Mandate } from '../../cli/processes.ts'
import { EtcdEnsemble } from '../etcd.ts'

let servers: EtcdEnsemble
let stage: Stage
let url = ''

beforeAll(async () => {
  servers = await EtcdEnsemble.start({ members: 3, folder: 'memory' })
  url = `etcd://${servers.addresses.join(',')}/cli?ttl=2s`
})
beforeEach(() => {
  stage = new Stage()
})
afterEach(() => stage.close())
afterAll(() => servers.close())

const run = (name: string, id: string): Mandate =>
  stage.start(
    ['run', name, '--id', id, '--grace', '200ms', '--log-format', 'json', '--', process.execPath, job],
    {
      MANDATE_BACKEND: url,
    },
  )
const ask = (...args: string[]) => stage.finish(args, { MANDATE_BACKEND: url })

it('run, leader, status and observe agree', async () => {
  const a = run('told', 'a')
  await a.commandPid()
  const [elected] = a.events('elected')
  expect(await ask('leader', 'told')).toMatchObject({ code: 0, stdout: 'a\n' })
  const { code, stdout } = await ask('status', 'told', '--json')
  expect(code).toBe(0)
  const status = JSON.parse(stdout) as {
    backend: unknown
    elections: { leader: { id: string; token: string } }[]
  }
  expect(status.backend).toMatchObject({ type: 'etcd', tokenSource: 'etcd create revision', reachable: true })
  expect(status.elections[0]?.leader).toMatchObject({ id: 'a', token: elected?.['token'] })
  const observer = stage.start(['observe', 'told', '--json'], { MANDATE_BACKEND: url })
  const led = (line: string): boolean => line.includes('"type":"led"')
  await until(
    () => observer.stdout.split('\n').some(led),
    'the leader',
    () => observer.stderr,
  )
  expect(JSON.parse(observer.stdout.split('\n').find(led) ?? '')).toMatchObject({ leader: { id: 'a' } })
})

it('when a supervisor is killed, its command ends, and its guard frees the election at once', async () => {
  const a = run('killed', 'a')
  await a.commandPid()
  const b = run('killed', 'b')
  await until(
    () => b.events('campaigning').length > 0,
    'b to stand',
    () => b.stderr,
  )
  a.kill('SIGKILL')
  await b.commandPid()
  const keys = await servers.etcdctl('get', '--prefix', 'cli/killed/', '--keys-only')
  expect(keys.split('\n').filter((key) => key !== '')).toHaveLength(1)
})

it('serve names the leader, and leads as soon as that one has resigned', async () => {
  const a = run('served', 'a')
  await a.commandPid()
  const env = { MANDATE_BACKEND: url }
  const serve = stage.start(['serve', 'served', '--id', 's', '--http', '127.0.0.1:0', '--json'], env)
  await until(
    () => serve.stdout.includes('\n'),
    'the address',
    () => serve.stderr,
  )
  const { url: at } = JSON.parse(serve.stdout) as { url: string }
  const answer = async () => {
    const response = await fetch(`${at}/leader`)
    return { status: response.status, ...((await response.json()) as { leader: { id: string } | null }) }
  }
  await eventually('the leader', async () => (await answer()).leader?.id === 'a' || undefined)
  expect((await answer()).status).toBe(503)
  a.kill('SIGTERM')
  await eventually('its own leadership', async () => (await answer()).status === 200 || undefined)
  serve.kill('SIGTERM')
  expect(await serve.ended).toBe(0)
  expect((await ask('leader', 'served')).code).toBe(1)
})

it('unreachable servers are reported, and awaited for the time of --wait', async () => {
  const nowhere = { MANDATE_BACKEND: 'etcd://127.0.0.1:1,127.0.0.1:2' }
  const { code, stderr } = await stage.finish(['run', 'x', '--wait', '10s', '--', 'true'], nowhere)
  expect(code).toBe(75)
  expect(stderr).toMatch(/127\.0\.0\.1:1 .*; waiting for it/)
  expect((await stage.finish(['leader', 'x'], nowhere)).code).toBe(69)
})

it('a nested name is refused with the reason', async () => {
  const { code, stderr } = await ask('run', 'a/b', '--', 'true')
  expect(code).toBe(64)
  expect(stderr).toContain("contains '/'")
})

it('doctor finds no problem, and prints the version', async () => {
  const { code, stdout } = await ask('doctor')
  expect(stdout).toMatch(/^version +ok +etcd 3\./m)
  expect(stdout).toMatch(/^store clock +ok/m)
  expect(code).toBe(0)
})

it('doctor warns of an endpoint that does not answer', async () => {
  const url = `etcd://${servers.addresses[0]},127.0.0.1:1/cli`
  const { code, stdout } = await stage.finish(['doctor'], { MANDATE_BACKEND: url })
  expect(stdout).toMatch(/^endpoints +ok +warning: no answer from \S*127\.0\.0\.1:1;/m)
  expect(code).toBe(0)
})

it('doctor names endpoints of different clusters', async () => {
  const other = await EtcdEnsemble.start({ folder: 'memory' })
  onTestFinished(() => other.close())
  const mixed = `etcd://${servers.addresses[0]},${other.addresses[0]}/cli`
  const { code, stdout } = await stage.finish(['doctor'], { MANDATE_BACKEND: mixed })
  expect(stdout).toMatch(/^endpoints +PROBLEM +they belong to different clusters/m)
  expect(code).toBe(1)
})

it.runIf(process.platform === 'linux')('leaves the descriptors of its command blocking', async () => {
  // The guard loads its client of etcd after the command has started.
  const script = 'sleep 2; grep -h flags /proc/$$/fdinfo/[012]'
  const { stdout } = await ask('run', 'pipes', '--lease', '10s', '--', 'sh', '-c', script)
  const flags = [...stdout.matchAll(/\d+/g)].map(([octal]) => Number.parseInt(octal, 8))
  expect(flags.map((each) => each & constants.O_NONBLOCK)).toEqual([0, 0, 0])
})
