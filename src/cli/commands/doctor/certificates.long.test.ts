import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { rootCertificates } from 'node:tls'
import { expect, it, onTestFinished, vi } from 'vitest'
import { certificates } from './certificates.ts'

it.each([
  { days: 365, day: 1, ok: true },
  { days: 365, day: 360, ok: false },
  { days: 2, day: 1, ok: true },
  { days: 2, day: 3, ok: false },
])(
  "a kubeconfig's certificate that is valid for $days days passes on day $day: $ok",
  async ({ days, day, ok }) => {
    const cwd = mkdtempSync(join(tmpdir(), 'mandate-doctor-'))
    onTestFinished(() => {
      vi.useRealTimers()
      vi.unstubAllEnvs()
      rmSync(cwd, { recursive: true })
    })
    const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=a -days ${days} -keyout key -out cert`
    execFileSync('openssl', request.split(' '), { cwd, stdio: 'ignore' })
    const config = {
      'current-context': 'c',
      contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
      clusters: [{ name: 'c', cluster: { server: 'https://127.0.0.1:1' } }],
      users: [{ name: 'u', user: { 'client-certificate': 'cert', 'client-key': 'key' } }],
    }
    writeFileSync(join(cwd, 'config'), JSON.stringify(config))
    vi.stubEnv('KUBECONFIG', join(cwd, 'config'))
    vi.setSystemTime(Date.now() + day * 86_400_000)
    expect(await certificates({ type: 'kubernetes', context: 'c' })).toMatchObject([{ ok }])
  },
)

it('checks the certificate files in a PostgreSQL URL', async () => {
  const checks = await certificates({ type: 'postgres', url: 'postgres://db/app?sslcert=/missing.pem' })
  expect(checks).toMatchObject([{ ok: false, found: expect.stringContaining('/missing.pem') }])
})

it('reads an indented certificate, skips one that is commented out, and names a damaged one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-doctor-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const caFile = join(folder, 'ca.pem')
  const check = (text: string) => {
    writeFileSync(caFile, text)
    return certificates({ type: 'etcd', endpoints: [], tls: { caFile } })
  }
  const [old = '', pem = ''] = rootCertificates
  expect(await check(`${old.replace(/^/gm, '# ')}\n${pem.replace(/^/gm, '  ')}`)).toEqual(await check(pem))
  const found = expect.stringContaining(`${caFile}: certificate 2 is damaged`)
  expect(await check(`${pem}\n${old.slice(0, 200)}`)).toMatchObject([{ ok: false, found }])
})
