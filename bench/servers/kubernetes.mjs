// An API server with its etcd on loopback. Its `url` is the path of a kubeconfig.
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { freePorts, temporaryFolder } from '../harness/processes.mjs'
import { etcd } from './coordinators.mjs'
import { flags, installed, serve } from './serve.mjs'

const TOKEN = 'bench-token'

export async function kubernetes() {
  const { programs } = installed('kubernetes')
  const folder = temporaryFolder()
  const write = (name, content) => {
    writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const key = write('accounts.key', privateKey.export({ type: 'pkcs1', format: 'pem' }))
  const storage = await etcd()
  const [port] = await freePorts(1)
  const server = `https://127.0.0.1:${port}`
  const certificate = join(folder, 'apiserver.crt')
  const args = flags({
    'etcd-servers': storage.url,
    'cert-dir': folder,
    'secure-port': port,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'endpoint-reconciler-type': 'none',
    'token-auth-file': write('tokens.csv', `${TOKEN},bench,bench,system:masters\n`),
    'service-account-issuer': server,
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
    // Otherwise the server renews a Lease of its own.
    'feature-gates': 'APIServerIdentity=false',
    'authorization-mode': 'RBAC',
    'service-cluster-ip-range': '10.0.0.0/24',
  })
  const request = async (path) => {
    const options = { ca: readFileSync(certificate), headers: { authorization: `Bearer ${TOKEN}` } }
    const [response] = await once(get(`${server}${path}`, options), 'response')
    return response
  }
  const isReady = async () => (await request('/api/v1/namespaces/default')).resume().statusCode === 200
  const stop = await serve(programs['kube-apiserver'], args, { isReady })
  const config = {
    'current-context': 'bench',
    contexts: [{ name: 'bench', context: { cluster: 'bench', user: 'bench', namespace: 'default' } }],
    clusters: [{ name: 'bench', cluster: { server, 'certificate-authority': certificate } }],
    users: [{ name: 'bench', user: { token: TOKEN } }],
  }
  return {
    url: write('kubeconfig', JSON.stringify(config)),
    leaseRequests: async () => leaseRequestsIn(await text(await request('/metrics'))),
    close: () => stop().then(storage.close),
  }
}

/** Adds up the finished requests for Leases, and the watches that are still open. */
function leaseRequestsIn(metrics) {
  const series = /^apiserver_(?:request_total|longrunning_requests)\{.*resource="leases".*\} (\S+)$/gm
  return [...metrics.matchAll(series)].reduce((sum, [, value]) => sum + Number(value), 0)
}
