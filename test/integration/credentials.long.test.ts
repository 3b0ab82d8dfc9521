/** Peers and clients with credentials, as users configure them. */
import { generateKeyPairSync } from 'node:crypto'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { rootCertificates } from 'node:tls'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, afterEach, describe, expect, it } from 'vitest'
import { isContent } from '../../src/input/inline-secret.ts'
import { orderReplica } from '../../src/embedded/cluster/discovery/ask-replica.ts'
import { tcpConnector } from '../../src/embedded/cluster/tcp/tcp-connector.ts'
import { systemClock } from '../../src/system/clock.ts'
import { credentialsOf, limitedKey, type TlsFiles } from '../../src/embedded/cluster/tcp/credentials.ts'
import { createElection } from '../../src/election/election.ts'
import { Authority } from './authority.ts'
import { eventually, Loopback, peerTable, raftLeader, type Peers, type Watched } from './loopback.ts'

const SECRET = 'the-secret-of-this-cluster-is-long-enough'

const shared = new Loopback()
afterAll(() => shared.close())
let authority: Authority
let stranger: Authority
beforeAll(() => {
  authority = new Authority(join(shared.folder, 'authority'))
  stranger = new Authority(join(shared.folder, 'stranger'))
})

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

/** A lease that a busy machine cannot end. */
const billing = { name: 'billing', leaseMs: 20_000 }

const reported = (backend: Watched, words: string): Promise<true> =>
  eventually(`a report of '${words}'`, () =>
    backend.failures.some(({ error }) => String(error).includes(words)) ? true : undefined,
  )

describe('with certificates', () => {
  const start = (peers: Peers, certificates: Readonly<Record<string, TlsFiles>>) =>
    Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id, { tls: certificates[id] })))

  it('peers elect, and a client whose certificate has the role of a candidate leads, but ends no other leader', async () => {
    const peers = await peerTable('a', 'b', 'c')
    // The certificates of b and c name their host, not their id.
    const [a, b, c] = [
      authority.issue('a'),
      authority.issue('db-2', { host: 'IP:127.0.0.1' }),
      authority.issue('127.0.0.1'),
    ]
    const [peer] = await start(peers, { a, b, c })
    const client = stage.backend({ peers, tls: authority.issue('web', { role: 'candidate' }) })
    const election = createElection({ ...billing, backend: client })
    const { token } = await election.campaign()
    expect((await peer?.status({}))?.answers).toHaveLength(3)

    const asked = client.requestHandover?.({ election: 'billing', token, to: null }, {})
    await expect(asked).rejects.toThrow("do not allow the role 'operator'")
    await election.close()
  })

  it('trusts a second authority that is indented, and reports one that is cut off', async () => {
    const peers = await peerTable('a')
    const tls = authority.issue('a')
    const [caFile, pem] = [`${tls.caFile}.pasted`, readFileSync(tls.caFile, 'utf8')]
    writeFileSync(caFile, `${rootCertificates[0]}\n${pem.replace(/^/gm, '  ')}${pem.slice(0, 200)}`)
    const peer = await stage.peer(peers, 'a', { tls: { ...tls, caFile } })
    expect((await stage.backend({ peers, tls: authority.issue('web') }).status({})).answers).toHaveLength(1)
    await reported(peer, 'certificate 3 is damaged')
  })

  it('reports a role that is misspelt, and refuses a file of authorities without one', async () => {
    const peers = await peerTable('a')
    const tls = authority.issue('a')
    const peer = await stage.peer(peers, 'a', { tls })
    await stage.backend({ peers, tls: authority.issue('web', { role: 'Observers' }) }).status({})
    await reported(
      peer,
      "its OU 'Observers' is not a role, so it may do everything; to limit it, write OU=observer",
    )
    expect(() => credentialsOf({ tls: { ...tls, caFile: tls.keyFile } })).toThrow(
      'is not a list of certificates',
    )
    const swapped = { ...tls, certFile: tls.keyFile, keyFile: tls.certFile }
    expect(() => credentialsOf({ tls: swapped })).toThrow('they may be swapped')
    expect(() => credentialsOf({ tls: { ...tls, keyFile: tls.certFile } })).toThrow('is not a PEM key')
    const { keyFile } = authority.issue('b')
    expect(() => credentialsOf({ tls: { ...tls, keyFile } })).toThrow(
      'does not belong to the first certificate',
    )
    writeFileSync(keyFile, '')
    expect(() => credentialsOf({ tls: { ...tls, keyFile } })).toThrow('is empty')
    writeFileSync(keyFile, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }))
    expect(() => credentialsOf({ tls: { ...tls, keyFile } })).toThrow(`${keyFile}: the key does not belong`)
  })

  it('reports that a peer has the certificate of a client', async () => {
    const tls = authority.issue('a', { role: 'candidate' })
    await reported(await stage.peer(await peerTable('a'), 'a', { tls }), 'OU=candidate is for clients')
  })

  it('names the missing root of an intermediate CA', async () => {
    const peers = await peerTable('a')
    const intermediate = authority.intermediate(stage.dataDir('intermediate'))
    await stage.peer(peers, 'a', { tls: intermediate.issue('a') })
    const { silent } = await stage.backend({ peers, tls: intermediate.issue('web') }).status({})
    expect(JSON.stringify(silent)).toContain('an intermediate CA without its root')
  })

  it('refuses certificates that are expired, not yet valid, of another authority, of another peer, or missing, with the reason', async () => {
    const peers = await peerTable('a', 'b')
    const peer = await stage.peer(peers, 'a', { tls: authority.issue('a') })
    const refused = async (tls: TlsFiles | undefined, reason: string): Promise<void> => {
      const backend = stage.backend({ peers: { a: peers['a'] ?? '' }, cluster: 'x', ...(tls && { tls }) })
      const { silent } = await backend.status({ timeoutMs: 5000 })
      expect(JSON.stringify(silent)).toContain(reason)
      await backend.close()
    }
    // This comes first, because a peer repeats a report of the same kind only after ten seconds.
    await refused(undefined, 'perhaps only that side has `tls` or a secret')
    await reported(peer, 'only one side uses TLS')
    await refused(authority.issue('old', { fromDays: -3, toDays: -2 }), "the certificate of 'old' expired on")
    await refused(
      authority.issue('young', { fromDays: 1, toDays: 2 }),
      "the certificate of 'young' is not valid before",
    )
    await refused(
      { ...stranger.issue('web'), caFile: authority.issue('x').caFile },
      'is not signed by the CA',
    )
    await refused(stranger.issue('web'), 'the certificate there is not signed by the CA in caFile')
    const impostor = await stage.peer(peers, 'b', { tls: authority.issue('c') })
    await reported(impostor, "not those of peer 'b'")
    await reported(peer, "not those of peer 'b'")
  })

  it('names the wrong certificate of a peer that has no data yet', async () => {
    const peers = await peerTable('a', 'b', 'c')
    await stage.peer(peers, 'c', { tls: authority.issue('a') })
    const { silent } = await stage.backend({ peers, tls: authority.issue('web') }).status({ timeoutMs: 5000 })
    expect(silent.at(-1)?.reason).toContain("not those of peer 'c'")
  })

  it('accepts a renewed certificate without the loss of a leadership', async () => {
    const peers = await peerTable('a', 'b', 'c')
    const files = { a: authority.issue('a'), b: authority.issue('b'), c: authority.issue('c') }
    const [a, b] = await start(peers, files)
    const election = createElection({ ...billing, backend: a as Watched })
    const leadership = await election.campaign()
    // The key is written first, so for a moment the files do not match.
    const renewed = authority.issue('renewed', { host: 'DNS:c' })
    cpSync(renewed.keyFile, files.c.keyFile)
    const client = stage.backend({ peers, tls: authority.issue('web') })
    await raftLeader(client)
    cpSync(renewed.certFile, files.c.certFile)
    await b?.close()
    await stage.peer(peers, 'b', { tls: files.b })
    await eventually('all peers', async () => {
      const { answers } = await client.status({})
      return answers.length === 3 || undefined
    })
    expect(leadership.isValid()).toBe(true)
    await election.close()
  })
})

describe('with a shared secret', () => {
  it('peers elect, a limited key only observes, and a process without the secret gets an error', async () => {
    const secretFile = join(stage.folder, 'secret')
    writeFileSync(secretFile, SECRET)
    const limited = join(stage.folder, 'limited')
    writeFileSync(limited, limitedKey(secretFile, 'observer'))
    expect(isContent(limitedKey(secretFile, 'operator'), stage.folder)).toBe(true)
    const peers = await peerTable('a', 'b', 'c')
    const [a] = await Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id, { secretFile })))
    const election = createElection({ ...billing, backend: a as Watched })
    const { token } = await election.campaign()

    const observer = stage.backend({ peers, secretFile: limited })
    const seen = createElection({ name: 'billing', backend: observer })
    expect(await seen.current()).toMatchObject({ type: 'led', leader: { token } })
    await expect(seen.campaign()).rejects.toThrow("do not allow the role 'candidate'")
    const request = { election: 'billing', token, to: null }
    await expect(observer.requestHandover?.(request, {})).rejects.toMatchObject({ code: 'FORBIDDEN' })
    const clock = systemClock()
    const connector = tcpConnector({ clock, credentials: credentialsOf({ secretFile: limited }) })
    for (const order of [{ bootstrap: true }, { bootstrap: false, recover: true }]) {
      const ordering = orderReplica(peers['a']!, { connector, clock, request: { proposal: null, ...order } })
      await expect(ordering).rejects.toMatchObject({ code: 'FORBIDDEN' })
    }

    const plain = stage.backend({ peers })
    expect((await plain.status({})).silent.map(({ kind }) => kind)).toContain('handshake-closed')
    await Promise.all([election.close(), seen.close()])
  })
})
