import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { createElection } from '../../../src/index.ts'
import { kubernetes } from '../../../src/backends/kubernetes.ts'
import { eventually } from '../../integration/loopback.ts'
import { KubernetesServer } from '../kubernetes.ts'
import { programOf, requiredServer } from '../required-server.ts'
import { ServerProcess } from '../server-process.ts'

let server: KubernetesServer
beforeAll(async () => {
  server = await KubernetesServer.start()
}, 90_000)
afterAll(() => server.close())

/** A candidate of client-go, with its shortest lease. */
function clientGo(id: string, lease: string, ...flags: readonly string[]): ServerProcess {
  const program = programOf(requiredServer('client-go'), 'candidate')
  const args = ['-kubeconfig', server.kubeconfig('admin'), '-ns', 'default', '-lease', lease, '-id', id]
  const timing = ['-lease-duration', '2s', '-renew-deadline', '1500ms', '-retry-period', '300ms']
  const candidate = new ServerProcess(id, { program, args: [...args, ...timing, ...flags] })
  onTestFinished(() => candidate.kill())
  candidate.start()
  return candidate
}

function ours(id: string, name: string) {
  const backend = kubernetes({
    kubeconfig: server.kubeconfig('admin'),
    // Uses as much of this short lease as possible, because the machine may be busy.
    leaseMs: 2000,
    renewDeadlineMs: 1900,
    retryMs: 300,
    onBackgroundFailure: () => undefined,
  })
  const election = createElection({ name, backend, candidate: { id } })
  onTestFinished(() => election.close())
  return election
}

async function renewTimeOf(lease: string): Promise<number> {
  const { body } = await server.call('GET', server.leasePath(lease))
  return Date.parse((body as { spec: { renewTime: string } }).spec.renewTime)
}

const says = (candidate: ServerProcess, event: string): boolean =>
  candidate
    .log()
    .split('\n')
    .some((line) => line.endsWith(` ${candidate.name} ${event}`))

const until = (candidate: ServerProcess, event: string): Promise<true> =>
  eventually(`${candidate.name} ${event}`, () => says(candidate, event) || undefined)

describe('in one election with client-go', () => {
  it('waits while client-go leads, takes over when it releases, and hands over to it', async () => {
    const go = clientGo('go-1', 'hand-over', '-release')
    await until(go, 'leading')
    const election = ours('ours-1', 'hand-over')
    expect(await election.current()).toMatchObject({ type: 'led', leader: { id: 'go-1' } })
    let leads = false
    const campaign = election.campaign().then((won) => ((leads = true), won))
    const since = await renewTimeOf('hand-over')
    await eventually('go-1 to have renewed for longer than its lease', async () => {
      return (await renewTimeOf('hand-over')) - since > 3000 || undefined
    })
    expect(leads).toBe(false)
    await go.kill('SIGTERM')
    const leadership = await campaign
    const next = clientGo('go-2', 'hand-over', '-release')
    await until(next, 'observed ours-1')
    expect(says(next, 'leading')).toBe(false)
    await leadership.resign()
    await until(next, 'leading')
    const led = await election.current()
    expect(led).toMatchObject({ type: 'led', leader: { id: 'go-2' } })
    expect(led.type === 'led' && led.leader.token > leadership.token).toBe(true)
  })

  it('takes over when client-go is killed, and is replaced when it falls silent itself', async () => {
    const go = clientGo('go-3', 'crash')
    await until(go, 'leading')
    const election = ours('ours-2', 'crash')
    const campaign = election.campaign()
    await go.kill('SIGKILL')
    const leadership = await campaign
    expect(leadership.isValid()).toBe(true)
    const next = clientGo('go-4', 'crash')
    await until(next, 'observed ours-2')
    // The Lease stays as after a crash: it is neither renewed nor released.
    const path = server.leasePath('crash')
    const { body } = await server.call('GET', path)
    const lease = body as { spec: { holderIdentity: string } }
    expect(lease.spec.holderIdentity).toBe('ours-2')
    server.api.signal('SIGSTOP')
    await leadership.lost
    expect(leadership.isValid()).toBe(false)
    const closing = election.close()
    server.api.signal('SIGCONT')
    await closing
    await until(next, 'leading')
  })

  it('loses at once when its Lease gets another holder', async () => {
    const election = ours('ours-3', 'stolen')
    const leadership = await election.campaign()
    const path = server.leasePath('stolen')
    const { body } = await server.call('GET', path)
    const lease = body as { spec: object }
    const stolen = await server.call('PUT', path, {
      ...lease,
      spec: { ...lease.spec, holderIdentity: 'thief' },
    })
    expect(stolen.status).toBe(200)
    expect(await leadership.lost).toBe('revoked')
  })
})
