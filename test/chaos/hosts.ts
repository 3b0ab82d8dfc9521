/**
 * Hosts of a test: network namespaces on a bridge that is in a namespace, too. So the machine's own network takes no part,
 * and no packet leaves it. Needs Linux and root.
 */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'

type Undo = () => Promise<void>

const needed = { ip: 'iproute2', iptables: 'iptables' }

/** Why this machine cannot have such hosts, and what to do. Undefined: it can. */
export function missingForHosts(): string | undefined {
  if (process.platform !== 'linux' || process.getuid?.() !== 0)
    return 'network namespaces need Linux and root: run it again as root, or with sudo'
  const packages = Object.entries(needed).flatMap(([program, name]) =>
    spawnSync(program, ['-V']).status === 0 ? [] : [name],
  )
  if (packages.length > 0)
    return `this needs ${packages.join(' and ')}: apt-get install ${packages.join(' ')}`
  const name = `mandate-${process.pid}-try`
  const { status, stderr } = spawnSync('ip', ['netns', 'add', name], { encoding: 'utf8' })
  spawnSync('ip', ['netns', 'delete', name])
  return status === 0 ? undefined : `this machine allows no network namespace: ${stderr.trim()}`
}

export class HostNetwork {
  readonly #prefix: string
  /** In place of `/etc/hosts`. */
  readonly #names: string
  readonly #hosts: Host[] = []

  /** `folder`: for a file with the names that these hosts know. */
  constructor(name: string, folder: string) {
    this.#prefix = `mandate-${process.pid}-${name}`
    this.#names = join(folder, 'hosts')
  }

  async open(): Promise<void> {
    this.setName('localhost', ['127.0.0.1'])
    await run('ip', 'netns', 'add', this.#prefix)
    await run('ip', '-n', this.#prefix, 'link', 'add', 'bridge', 'up', 'type', 'bridge')
  }

  /** Its address is the next free one. */
  async add(): Promise<Host> {
    const number = this.#hosts.length + 1
    const host = new Host(`${this.#prefix}-${number}`, this.#names)
    this.#hosts.push(host)
    await run('ip', 'netns', 'add', host.namespace)
    const port = `port${number}`
    const ends = ['type', 'veth', 'peer', 'name', 'eth0', 'netns', host.namespace]
    await run('ip', '-n', this.#prefix, 'link', 'add', port, ...ends)
    await run('ip', '-n', this.#prefix, 'link', 'set', port, 'master', 'bridge', 'up')
    await run('ip', '-n', host.namespace, 'link', 'set', 'lo', 'up')
    await run('ip', '-n', host.namespace, 'link', 'set', 'eth0', 'up')
    await host.move(`10.0.${Math.floor(number / 256)}.${number % 256}`)
    return host
  }

  /** Its address is silent afterwards. */
  remove({ namespace }: Host): Promise<void> {
    return run('ip', 'netns', 'delete', namespace)
  }

  /** The only name that all hosts know, with its addresses. */
  setName(name: string, addresses: readonly string[]): void {
    const text = addresses.map((address) => `${address} ${name}\n`).join('')
    // In one write and with one length, so that no process reads a part of it.
    writeFileSync(this.#names, text.padEnd(1024, '\n'), { flag: existsSync(this.#names) ? 'r+' : 'w' })
  }

  /** Its processes must have ended. */
  async close(): Promise<void> {
    const names = [...this.#hosts.map(({ namespace }) => namespace), this.#prefix]
    // Some are missing if a signal came while they were made.
    for (const name of names) await run('ip', 'netns', 'delete', name).catch(() => undefined)
  }
}

export class Host {
  readonly namespace: string
  readonly #names: string
  #address = ''

  constructor(namespace: string, names: string) {
    this.namespace = namespace
    this.#names = names
  }

  get address(): string {
    return this.#address
  }

  /** The command line that runs a program on this host. */
  get enter(): readonly string[] {
    const script = `mount --bind ${this.#names} /etc/hosts && exec "$@"`
    return ['ip', 'netns', 'exec', this.namespace, 'sh', '-c', script, 'sh']
  }

  /** The same for `CandidateProcess`, in a session of its own, so that Ctrl-C in a terminal does not end it. */
  get shellPrefix(): string {
    return `set -- setsid ${this.enter.map((word) => `'${word}'`).join(' ')} "$@"`
  }

  async move(address: string): Promise<void> {
    await run('ip', '-n', this.namespace, 'address', 'flush', 'dev', 'eth0')
    await run('ip', '-n', this.namespace, 'address', 'add', `${address}/16`, 'dev', 'eth0')
    this.#address = address
  }

  /** Drops this share of the packets that arrive. `from`: only those of this host. */
  dropIncoming(share = 1, from?: Host): Promise<Undo> {
    const sender = from === undefined ? [] : ['--source', from.address]
    return this.#drop('INPUT', ['--in-interface', 'eth0', ...sender], share)
  }

  dropOutgoing(share = 1): Promise<Undo> {
    return this.#drop('OUTPUT', ['--out-interface', 'eth0'], share)
  }

  async #drop(chain: string, packets: readonly string[], share: number): Promise<Undo> {
    const chance = ['--match', 'statistic', '--mode', 'random', '--probability', String(share)]
    const rule = [chain, ...packets, ...(share < 1 ? chance : []), '--jump', 'DROP']
    const change = (how: string): Promise<void> =>
      run('ip', 'netns', 'exec', this.namespace, 'iptables', '--wait', how, ...rule)
    await change('--append')
    return () => change('--delete')
  }
}

async function run(...[program = '', ...args]: readonly string[]): Promise<void> {
  await promisify(execFile)(program, args)
}
