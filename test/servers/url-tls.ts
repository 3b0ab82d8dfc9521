/** The TLS keys of a URL mean the same with every database client. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { TlsFiles } from '../../src/embedded/cluster/tcp/credentials.ts'
import { messageOf } from '../../src/errors.ts'
import { backendFromUrl } from '../../src/url/index.ts'
import { Stage } from '../cli/processes.ts'
import { Authority } from '../integration/authority.ts'
import { giveAway, newFolder } from './lone-server.ts'

/** Starts a server for the current test, and returns its URL. With files it accepts only TLS, and otherwise no TLS. */
export type Start = (files?: TlsFiles) => Promise<string>

async function outcome(url: string, query: string): Promise<string> {
  const byName = url.replace('127.0.0.1', 'localhost')
  const backend = await backendFromUrl(`${byName}?${query}`, { onBackgroundFailure: () => undefined })
  try {
    await backend.shareObserver({ signal: AbortSignal.timeout(30_000) })
    return 'connected'
  } catch (error) {
    return messageOf(error)
  } finally {
    await backend.close()
  }
}

function certificateFor(host: string): TlsFiles {
  const folder = newFolder('tls')
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = new Authority(join(folder, 'ca')).issue(host, { host: `DNS:${host}` })
  giveAway(folder)
  return files
}

export function testUrlTls(start: Start): void {
  it('does not fall back to an unencrypted connection', async () => {
    const url = await start()
    expect(await outcome(url, 'sslmode=disable')).toBe('connected')
    expect(await outcome(url, 'ssl-mode=REQUIRED&lease=2s')).not.toBe('connected')
  })

  it('trusts a private authority only if the URL names it, or turns the check off', async () => {
    const files = certificateFor('localhost')
    const url = await start(files)
    const client = `sslcert=${files.certFile}&sslkey=${files.keyFile}`
    expect(await outcome(url, `sslmode=verify-full&sslrootcert=${files.caFile}&${client}`)).toBe('connected')
    expect(await outcome(url, `sslmode=no-verify&${client}`)).toBe('connected')
    expect(await outcome(url, `sslmode=verify-full&sslrootcert=system&${client}`)).toMatch(/certificate/)
  })

  it("checks the server's name with verify-full, but not with verify-ca", async () => {
    const files = certificateFor('other.example')
    const url = await start(files)
    const keys = `tls-ca=${files.caFile}&tls-cert=${files.certFile}&tls-key=${files.keyFile}`
    const asLibpq = url.startsWith('postgres') ? '&uselibpqcompat=true' : ''
    expect(await outcome(url, `sslmode=verify-ca&${keys}${asLibpq}`)).toBe('connected')
    expect(await outcome(url, `sslmode=verify-full&${keys}`)).toMatch(/certificate/)
  })
}

export function testPreferredTls(start: Start): void {
  it('uses TLS with sslmode=prefer exactly if the server offers it', async () => {
    expect(await outcome(await start(), 'sslmode=prefer')).toBe('connected')
    expect(await outcome(await start(certificateFor('other.example')), 'ssl-mode=PREFERRED')).toBe(
      'connected',
    )
  })
}

export function testDemandedTls(start: Start): void {
  it('the log, status and doctor name the parameter that a server which demands TLS needs', async () => {
    const files = certificateFor('localhost')
    const url = await start(files)
    const stage = new Stage()
    onTestFinished(() => stage.close())
    const fix = 'sslmode=verify-full'
    expect(await outcome(url, '')).toContain(fix)
    for (const command of ['status', 'doctor']) {
      const { stdout, stderr } = await stage.finish([command], { MANDATE_BACKEND: url })
      expect(stdout + stderr).toContain(fix)
    }
    expect(await outcome(url, `${fix}&sslrootcert=${files.caFile}`)).toBe('connected')
  })
}
