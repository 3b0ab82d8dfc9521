import { expect, it, onTestFinished, vi } from 'vitest'
import { refusalOf } from '../../test/support/refusal.ts'
import { createElection } from '../election/election.ts'
import { backendFromUrl } from './index.ts'

it.each([
  'postgres://127.0.0.1:1/shop?prefix=ops.mandate&lease=15s',
  'mysql://127.0.0.1:1/shop?lease=15s\n',
  new URL('rediss://127.0.0.1:1?lease=15s'),
  'local:///unused?lease=15s',
  'etcd://127.0.0.1:1,127.0.0.1:2/shop?ttl=15s',
  'consul://127.0.0.1:1?ttl=15s&tls=true',
  'zk://127.0.0.1:1/shop?session=15s',
])('applies the keys of %j without a warning', async (url) => {
  const warn = vi.fn()
  const backend = await backendFromUrl(url, { logger: { warn } })
  expect(backend.timing.leaseMs).toBe(15_000)
  expect(warn).not.toHaveBeenCalled()
})

it('returns a backend that elects, and passes on the warnings of the command line', async () => {
  const warn = vi.fn()
  const election = createElection({
    name: 'billing',
    backend: await backendFromUrl('memory://', { logger: { warn } }),
  })
  onTestFinished(() => election.close())
  expect(await election.lead(({ token }) => token)).toBeGreaterThan(0n)
  expect(warn).toHaveBeenCalledOnce()
})

it.each(['raft', 'paxos', 'bully'])(
  'takes the id of a %s peer from the option, the variable or the URL',
  async (engine) => {
    onTestFinished(() => void vi.unstubAllEnvs())
    const url = `${engine}://a@127.0.0.1:1,b@127.0.0.1:2,c@127.0.0.1:3?self=a`
    vi.stubEnv('MANDATE_DATA', 'unused')
    expect(await backendFromUrl(url)).toMatchObject({ engine, defaultCandidateId: 'a' })
    vi.stubEnv('MANDATE_SELF', 'b\n')
    expect(await backendFromUrl(url)).toMatchObject({ defaultCandidateId: 'b' })
    expect(await backendFromUrl(url, { self: 'c' })).toMatchObject({ defaultCandidateId: 'c' })
    await expect(backendFromUrl(url, { self: 'd' })).rejects.toMatchObject({ code: 'NOT_A_PEER' })
  },
)

it.each([undefined, '', 'oracle://db', 'etcd://h?tll=5s', 'postgres://h/db?lease=5', { url: 'memory://' }])(
  'refuses %j',
  async (url) => {
    await expect(backendFromUrl(url as never)).rejects.toThrow(refusalOf('url'))
  },
)
