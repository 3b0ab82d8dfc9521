/** A certificate authority for tests, which makes certificates for any period. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TlsFiles } from '../../src/embedded/cluster/tcp/credentials.ts'

const DAY_MS = 24 * 60 * 60 * 1000
/** LibreSSL, the `openssl` of macOS, names the curve only on request. */
const KEY = '-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -pkeyopt ec_param_enc:named_curve -nodes'.split(
  ' ',
)

interface Issue {
  /** The organizational unit of the certificate. */
  readonly role?: string
  /** The second host name of the certificate. */
  readonly host?: string
  /** The start of its validity, counted from now. @default a day ago */
  readonly fromDays?: number
  /** The end of its validity. @default in a day */
  readonly toDays?: number
}

export class Authority {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
    mkdirSync(folder)
    writeFileSync(join(folder, 'index'), '')
    writeFileSync(join(folder, 'serial'), '01\n')
    writeFileSync(
      join(folder, 'conf'),
      `[ca]\ndefault_ca = a\n[a]\ndatabase = ${folder}/index\nnew_certs_dir = ${folder}\nserial = ${folder}/serial\n` +
        'default_md = sha256\nunique_subject = no\ncopy_extensions = copy\npolicy = p\n' +
        '[p]\ncommonName = supplied\norganizationalUnitName = optional\n',
    )
    const own = ['-keyout', join(folder, 'ca.key'), '-out', join(folder, 'ca.pem'), '-subj', '/CN=authority']
    this.#openssl('req', '-x509', ...KEY, '-days', '2', ...own)
  }

  /** Replaces the files of an earlier certificate with this name. */
  issue(name: string, { role, host, fromDays = -1, toDays = 1 }: Issue = {}): TlsFiles {
    const [keyFile, request, certFile] = ['key', 'csr', 'pem'].map((kind) =>
      join(this.#folder, `${name}.${kind}`),
    ) as [string, string, string]
    const subject = role === undefined ? `/CN=${name}` : `/CN=${name}/OU=${role}`
    const names = host === undefined ? [] : ['-addext', `subjectAltName=${host}`]
    this.#openssl('req', '-new', ...KEY, '-keyout', keyFile, '-out', request, '-subj', subject, ...names)
    const files = ['-cert', join(this.#folder, 'ca.pem'), '-keyfile', join(this.#folder, 'ca.key')]
    const times = ['-startdate', timeIn(fromDays), '-enddate', timeIn(toDays)]
    const conf = ['-batch', '-notext', '-config', join(this.#folder, 'conf')]
    this.#openssl('ca', ...conf, ...files, ...times, '-in', request, '-out', certFile)
    return { certFile, keyFile, caFile: join(this.#folder, 'ca.pem') }
  }

  /** Makes an authority that this one has signed. */
  intermediate(folder: string): Authority {
    const below = new Authority(folder)
    const own = ['-key', join(folder, 'ca.key'), '-out', join(folder, 'ca.pem'), '-subj', '/CN=intermediate']
    const signer = ['-CA', join(this.#folder, 'ca.pem'), '-CAkey', join(this.#folder, 'ca.key')]
    this.#openssl('req', '-x509', '-days', '2', ...own, ...signer)
    return below
  }

  #openssl(...args: readonly string[]): void {
    execFileSync('openssl', args, { stdio: ['ignore', 'ignore', 'pipe'] })
  }
}

/** The format of OpenSSL: `20261231235959Z`. */
function timeIn(days: number): string {
  return `${new Date(Date.now() + days * DAY_MS).toISOString().replaceAll(/\D/g, '').slice(0, 14)}Z`
}
