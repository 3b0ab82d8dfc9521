import { Agent, type RequestOptions } from 'node:https'
import { describe, expect, it } from 'vitest'
import { fromClientNode, type KubeConfigLike } from './client-node.ts'
import { findAccess } from './find-access.ts'

/**
 * Behaves like `KubeConfig` 1.4, which gives CAs and keys as buffers, a token as a header, and a password as `auth`.
 */
function configured(apply: () => RequestOptions, cluster: object = {}): KubeConfigLike {
  return {
    getCurrentContext: () => 'here',
    getContextObject: (name) => (name === 'here' ? { namespace: 'team' } : null),
    getCurrentCluster: () => ({ server: 'https://10.0.0.1:6443/', skipTLSVerify: false, ...cluster }),
    applyToHTTPSOptions: (options) => {
      Object.assign(options, apply())
      return Promise.resolve()
    },
  }
}

const signal = new AbortController().signal

describe('a KubeConfig of @kubernetes/client-node', () => {
  it('provides the server, namespace, CAs and keys, and a fresh token for each request', async () => {
    let token = 0
    const access = await fromClientNode(
      configured(
        () => ({
          ca: Buffer.from('CA'),
          cert: Buffer.from('CRT'),
          key: Buffer.from('KEY'),
          headers: { Authorization: `Bearer t${++token}` },
        }),
        { tlsServerName: 'inner' },
      ),
    )
    expect(access).toMatchObject({
      server: 'https://10.0.0.1:6443',
      namespace: 'team',
      skipVerification: false,
      serverName: 'inner',
    })
    expect(access.authorities()).toBe('CA')
    const asked = { renew: false, signal }
    expect(await access.credentials(asked)).toEqual({
      authorization: 'Bearer t2',
      certificate: 'CRT',
      key: 'KEY',
      headers: {},
    })
    // The next token loads in the background. A request waits for it only if the previous one was rejected.
    expect(await access.credentials(asked)).toMatchObject({ authorization: 'Bearer t2' })
    await new Promise((resolve) => setImmediate(resolve))
    expect(await access.credentials(asked)).toMatchObject({ authorization: 'Bearer t3' })
    expect(await access.credentials({ ...asked, renew: true })).toMatchObject({
      authorization: expect.stringMatching(/t[45]$/),
    })
  })

  it('that impersonates another user does so in every request', async () => {
    const headers = {
      Authorization: 'Bearer t',
      'Impersonate-User': 'worker',
      'Impersonate-Group': ['a', 'b'],
    }
    const access = await fromClientNode(configured(() => ({ headers })))
    expect(await access.credentials({ renew: false, signal })).toMatchObject({
      authorization: 'Bearer t',
      headers: { 'impersonate-user': 'worker', 'impersonate-group': ['a', 'b'] },
    })
  })

  it.each([
    ['in its cluster', configured(() => ({}), { proxyUrl: 'http://proxy' })],
    [
      'in its agent',
      configured(() => ({ agent: Object.assign(new Agent(), { proxy: new URL('http://p') }) })),
    ],
  ])('with a proxy %s is refused', async (_, config) => {
    await expect(fromClientNode(config)).rejects.toMatchObject({ code: 'UNSUPPORTED' })
  })

  it("reports a failed login with its reason, but without the program's arguments", async () => {
    const error = Object.assign(new Error('the session has expired\n'), { spawnargs: ['--secret=hunter2'] })
    const failing = { ...configured(() => ({})), applyToHTTPSOptions: () => Promise.reject(error) }
    const reported: unknown = await fromClientNode(failing).catch((thrown: unknown) => thrown)
    const reason = 'the KubeConfig provided no credentials: the session has expired'
    const details = { tried: [{ target: 'https://10.0.0.1:6443/', reason }] }
    expect(reported).toMatchObject({ code: 'BACKEND_UNAVAILABLE', message: reason, details })
    expect(reported).not.toHaveProperty('cause')
  })

  it('may use a name and a password', async () => {
    const access = await fromClientNode(configured(() => ({ auth: 'me:word' })))
    expect(await access.credentials({ renew: false, signal })).toMatchObject({
      authorization: `Basic ${btoa('me:word')}`,
    })
  })

  it('is refused without a cluster, or with an encrypted key', async () => {
    const none = { ...configured(() => ({})), getCurrentCluster: () => null }
    await expect(fromClientNode(none)).rejects.toThrow(/context "here" has no cluster/)
    const encrypted = configured(() => ({ pfx: Buffer.from('x') }))
    await expect(fromClientNode(encrypted)).rejects.toMatchObject({ code: 'UNSUPPORTED' })
  })

  it('cannot be combined with the option context', async () => {
    const request = { env: {}, nowMs: () => 0, wallMs: () => 0, kubeconfig: configured(() => ({})) }
    expect((await findAccess(request)).server).toBe('https://10.0.0.1:6443')
    await expect(findAccess({ ...request, context: 'there' })).rejects.toThrow(/setCurrentContext/)
  })
})
