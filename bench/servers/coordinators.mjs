// Coordination services on loopback.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { classPath } from '../../scripts/servers/zookeeper.mjs'
import { freePorts, temporaryFolder } from '../harness/processes.mjs'
import { answerTo, flags, installed, serve } from './serve.mjs'

const http = (port) => `http://127.0.0.1:${port}`

export async function etcd({ members = 1 } = {}) {
  const { programs } = installed('etcd')
  const ports = await freePorts(2 * members)
  const urls = ports.slice(0, members).map(http)
  const peerUrls = ports.slice(members).map(http)
  const startMember = (url, index) => {
    const args = flags({
      name: `m${index}`,
      'data-dir': temporaryFolder(),
      'initial-cluster': peerUrls.map((peerUrl, each) => `m${each}=${peerUrl}`).join(),
      'listen-client-urls': url,
      'advertise-client-urls': url,
      'listen-peer-urls': peerUrls[index],
      'initial-advertise-peer-urls': peerUrls[index],
    })
    return serve(programs.etcd, args, { isReady: async () => (await fetch(`${url}/health`)).ok })
  }
  const stops = await Promise.all(urls.map(startMember))
  return { port: ports[0], url: http(ports[0]), urls, close: () => Promise.all(stops.map((stop) => stop())) }
}

export async function consul() {
  const [port, lan, server] = await freePorts(3)
  const ports = { http: port, 'serf-lan': lan, 'serf-wan': -1, server, dns: -1, grpc: -1 }
  const args = ['agent', '-dev', '-hcl', 'disable_update_check = true']
  for (const [name, value] of Object.entries(ports)) args.push(`-${name}-port=${value}`)
  const url = http(port)
  const isReady = async () => (await fetch(`${url}/v1/session/create`, { method: 'PUT' })).ok
  return { port, url, close: await serve(installed('consul').programs.consul, args, { isReady }) }
}

export async function zookeeper() {
  const { java, jars } = installed('zookeeper').programs
  const [port] = await freePorts(1)
  const folder = temporaryFolder()
  const config = join(folder, 'zoo.cfg')
  const lines = [
    'tickTime=2000',
    `dataDir=${folder}`,
    `clientPort=${port}`,
    'clientPortAddress=127.0.0.1',
    'admin.enableServer=false',
  ]
  writeFileSync(config, lines.join('\n'))
  const args = ['-cp', classPath(jars, 'server'), 'org.apache.zookeeper.server.quorum.QuorumPeerMain', config]
  const isReady = async () => (await answerTo('srvr', port)).startsWith('Zookeeper version')
  return { port, url: `127.0.0.1:${port}`, close: await serve(java, args, { isReady }) }
}
