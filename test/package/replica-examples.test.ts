/** The files in examples/embedded-cluster/ against the options of the product and the rules in docs/backends/discovery.md. */
import { chmodSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { expect, it, vi } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { describeUrl } from '../../src/url/kinds.ts'
import { commands } from '../../src/cli/commands/index.ts'

const root = resolve(import.meta.dirname, '../..')
const read = (name: string): string => readFileSync(join(root, 'examples/embedded-cluster', name), 'utf8')

it.each(['deployment.yaml', 'statefulset.yaml', 'compose.yaml', 'billing.service'])(
  '%s has a backend and flags that exist',
  (name) => {
    const text = read(name)
    const [url = ''] = /raft:[^'"\s]+/.exec(text) ?? []
    const problems: string[] = []
    expect(describeUrl(url, '/', problems)).toMatchObject({
      type: 'raft',
      expect: 3,
      bootstrap: expect.any(String),
    })
    expect(problems).toEqual([])
    const run = commands.find(({ usage }) => usage.startsWith('run '))
    const known = run?.settings.map(({ flag }) => flag.split(' ')[0])
    const [own = ''] = /\brun\b.*billing.* '?--'?[, ]/.exec(text) ?? []
    expect(own).not.toBe('')
    for (const [flag] of own.matchAll(/--[a-z-]+/g)) expect(known).toContain(flag)
  },
)

it.each(['deployment.yaml', 'statefulset.yaml'])('%s lets the replicas find each other', (name) => {
  const documents = parseAllDocuments(read(name))
  expect(documents.flatMap(({ errors }) => errors)).toEqual([])
  // By default a replica listens only on IPv4, and the pods of an IPv6 cluster have no such address.
  expect(read(name)).toContain('&listen=:7401&')
  const [service, replicas] = documents.map((document) => document.toJS() as unknown)
  expect(service).toMatchObject({
    kind: 'Service',
    metadata: { name: 'billing-peers' },
    spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: { app: 'billing' } },
  })
  expect(replicas).toMatchObject({
    spec: {
      replicas: 3,
      template: { metadata: { labels: { app: 'billing' } } },
      ...(name === 'statefulset.yaml' && { podManagementPolicy: 'Parallel', serviceName: 'billing-peers' }),
    },
  })
})

it('compose.yaml starts as many replicas as it is told to', () => {
  // A name or a port of the host could belong to one container only.
  const { services } = parse(read('compose.yaml')) as { services: { billing: object } }
  expect(Object.keys(services.billing)).not.toContain('container_name')
  expect(Object.keys(services.billing)).not.toContain('ports')
})

it.each([
  ['deployment.yaml', /terminationGracePeriodSeconds: (\d+)$/m],
  ['statefulset.yaml', /terminationGracePeriodSeconds: (\d+)$/m],
  ['compose.yaml', /stop_grace_period: (\d+)s$/m],
  ['billing.service', /^TimeoutStopSec=(\d+)$/m],
])('%s gives a replica the time that it needs to stop', (name, setting) => {
  const page = readFileSync(join(root, 'docs/backends/discovery.md'), 'utf8')
  const [, least] = /at least (\d+) s to stop/.exec(page) ?? []
  const [, command] = /--stop-timeout\W+(\d+)s/.exec(read(name)) ?? []
  expect(Number(setting.exec(read(name))?.[1])).toBeGreaterThanOrEqual(Number(command) + Number(least))
})

it('autoscaling.js names the instances of the group', async () => {
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'mandate-aws-'))
  const folder = scratch.path
  const aws = join(folder, 'aws')
  writeFileSync(aws, `#!/bin/sh\necho '["10.0.0.7", "10.0.0.8"]'\n`)
  chmodSync(aws, 0o755)
  const secret = join(folder, 'secret')
  writeFileSync(secret, 'x'.repeat(32))
  vi.stubEnv('SECRET_FILE', secret)
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`)
  // Creating the backend checks its options.
  const { discover } = (await import('../../examples/embedded-cluster/autoscaling.js')) as {
    discover(): Promise<readonly string[]>
  }
  expect(await discover()).toEqual(['10.0.0.7:7401', '10.0.0.8:7401'])
})
