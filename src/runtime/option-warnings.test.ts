import { rootCertificates } from 'node:tls'
import { describe, expect, it } from 'vitest'
import type { Backend } from '../contract/backend.ts'
import { consul } from '../backends/consul.ts'
import { etcd } from '../backends/etcd.ts'
import { local } from '../backends/local.ts'
import { damagedAuthority } from './option-warnings.ts'
import { raft } from '../backends/raft.ts'
import { zookeeper } from '../backends/zookeeper.ts'

const address = '127.0.0.1:1'
const backends: Record<string, (path: string, more: object) => Backend> = {
  raft: (dataDir, more) => raft({ self: 'a', peers: { a: address }, dataDir, ...more }),
  etcd: (prefix, more) => etcd({ endpoints: [address], prefix, ...more }),
  consul: (prefix, more) => consul({ address, prefix, ...more }),
  zookeeper: (path, more) => zookeeper({ servers: [address], chroot: `/${path}`, ...more }),
  ...(process.platform === 'linux' && { local: (path, more) => local({ folder: `/${path}`, ...more }) }),
}

describe.each(Object.entries(backends))('%s', (_, create) => {
  it.each([
    ['app ', 1],
    [' app', 1],
    ['team/ app', 1],
    ['team /app', 1],
    ['my team/app', 0],
  ])('warns of the path %j %d times', async (path, times) => {
    const reports: string[] = []
    await create(path, {
      logger: { warn: (line: string) => reports.push(line) },
      onBackgroundFailure: () => reports.push('a failure'),
    }).close()
    expect(reports).toEqual(
      Array.from({ length: times }, () => expect.stringContaining(`${path}" has spaces`)),
    )
  })
})

it.each(['etcd', 'consul', 'zookeeper'])('%s warns once of a damaged CA certificate', async (name) => {
  const [first = '', second = ''] = rootCertificates
  const reportsOf = async (ca: string): Promise<readonly string[]> => {
    const reports: string[] = []
    const logger = { warn: (line: string) => reports.push(line) }
    await backends[name]?.('app', { tls: { ca }, logger }).close()
    return reports
  }
  expect(await reportsOf(`${first}\n${second}`)).toEqual([])
  expect(await reportsOf(`${first}\n${second.slice(0, 200)}`)).toEqual([
    expect.stringContaining('certificate 2 is damaged'),
  ])
})

it('warns of a kubeconfig whose CA data holds no certificate, but not of one without CA data', () => {
  expect(damagedAuthority({ ca: '/etc/ca.pem' }, 'kubeconfig')?.message).toContain('hold no certificate')
  expect(damagedAuthority({ ca: undefined }, 'kubeconfig')).toBeUndefined()
})
