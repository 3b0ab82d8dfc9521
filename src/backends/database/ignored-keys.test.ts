import { Pool } from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readerOf } from '../../cli/reporting/read-only-backend.ts'
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { createElection } from '../../election/election.ts'
import { backendFromUrl } from '../../url/index.ts'
import { mongodb } from '../mongodb.ts'
import { mysql } from '../mysql.ts'
import { postgres } from '../postgres.ts'
import { redis } from '../redis.ts'

const KEEPS_FIRST =
  /^[^:]*To keep the elections where they are, pass prefix: 'mandate'.*stop all replicas first/

function campaignOn(backend: Backend<Guarantee>): Promise<unknown> {
  onTestFinished(() => backend.close())
  return createElection({ name: 'billing', backend, logger: false }).campaign()
}

describe.each([
  ['postgres://127.0.0.1:1/shop?prefix=ops.mandate', postgres],
  ['postgres://127.0.0.1:1/shop?schema=staging', postgres],
  ['postgres://127.0.0.1:1/shop?search_path=staging,public', postgres],
  ['postgres://127.0.0.1:1/shop?currentSchema=staging', postgres],
  ['postgres://127.0.0.1:1/shop?schema=staging&options=-c%20search_path%3Dother', postgres],
  ['mysql://127.0.0.1:1/shop?prefix=shop', mysql],
  ['mongodb://127.0.0.1:1/shop?prefix=shop', mongodb],
  ['redis://127.0.0.1:1/staging', redis],
  ['valkey://127.0.0.1:1/staging', redis],
])('%s names a place that would be ignored', (database, create) => {
  it('is refused unless prefix is passed', () => {
    expect(() => create({ database })).toThrow(KEEPS_FIRST)
    expect(() => create({ database, prefix: 'mandate' })).not.toThrow()
  })

  it('is refused before the first session if a function returns it', async () => {
    await expect(campaignOn(create({ database: () => database }))).rejects.toThrow(KEEPS_FIRST)
  })
})

it('backendFromUrl refuses at once, and a reading command only if it campaigns', async () => {
  const url = 'postgres://127.0.0.1:1/shop?schema=staging'
  await expect(backendFromUrl(url)).rejects.toThrow(KEEPS_FIRST)
  await expect(backendFromUrl(`${url}&prefix=mandate`)).resolves.toBeDefined()
  const backend = await readerOf({ type: 'postgres', url })
  await expect(campaignOn(backend)).rejects.toThrow(KEEPS_FIRST)
})

it.each([
  ['schema=pr-123', 'pr-123.mandate'],
  ['search_path=%22$user%22,%20%22v1.2%22', '"v1.2".mandate'],
  ['prefix=ops.mandate', 'ops.mandate'],
])('the URL of a pool with %s is refused, and the prefix that it suggests is accepted', (query, prefix) => {
  const database = new Pool({ connectionString: `postgres://127.0.0.1:1/shop?${query}` })
  expect(() => postgres({ database })).toThrow(KEEPS_FIRST)
  expect(() => postgres({ database })).toThrow(`first, and pass prefix: '${prefix}'`)
  expect(() => postgres({ database, prefix })).not.toThrow()
})

it("refuses a prefix after a second '?', unless it is the one in effect", async () => {
  const url = 'redis://127.0.0.1:1?family=0?prefix='
  const advice = /remove '\?prefix=shop'.*stop all replicas first, and write '&prefix=shop'/
  expect(() => redis({ database: `${url}shop` })).toThrow(advice)
  await expect(backendFromUrl(`${url}shop`, { logger: { warn() {} } })).rejects.toThrow(advice)
  expect(() => redis({ database: `${url}mandate` })).not.toThrow()
})

it('refuses a URL that prefers TLS where it cannot be negotiated', () => {
  expect(() => redis({ database: 'redis://h?sslmode=prefer' })).toThrow('sslmode=disable')
  expect(() => mongodb({ database: 'mongodb://h/shop?sslmode=prefer' })).toThrow('sslmode=disable')
})

it('warns about a lease in the URL, unless the option is passed', () => {
  const reportsWith = (leaseMs?: number): readonly string[] => {
    const reports: string[] = []
    const onBackgroundFailure = ({ error }: { readonly error: unknown }) => void reports.push(String(error))
    postgres({ database: 'postgres://h/shop?lease=5s', leaseMs, onBackgroundFailure })
    return reports
  }
  expect(reportsWith()).toEqual([expect.stringContaining('lease= applies only')])
  expect(reportsWith(5000)).toEqual([])
})

// Creating a backend does not connect.
it.each([
  ['Prisma', postgres, 'postgresql://app:pw@db.example:5432/shop?schema=public&connection_limit=5'],
  [
    'Neon',
    postgres,
    'postgresql://app:pw@ep-1-pooler.example/neondb?sslmode=require&channel_binding=require',
  ],
  ['pgx', postgres, 'postgres://app:pw@db.example/shop?search_path=public,extensions'],
  ['Prisma beside pg', postgres, 'postgres://db.example/shop?schema=shop&options=-c%20search_path%3Dshop'],
  ['Neon without SNI', postgres, 'postgres://app:pw@ep-1.example/neondb?options=endpoint%3Dep-1'],
  ['Supabase', postgres, 'postgresql://postgres.abcd:pw@pooler.example:6543/postgres?pgbouncer=true'],
  ['Cloud SQL', postgres, 'postgres://app:pw@/shop?host=/cloudsql/project:region:instance'],
  ['Azure Database', postgres, 'postgres://app%40server:p,w@server.example/shop?sslmode=prefer'],
  ['PlanetScale', mysql, 'mysql://app:pw@db.example/shop?ssl={"rejectUnauthorized":true}'],
  ['Aiven', mysql, 'mysql://avnadmin:pw@db.example:12691/defaultdb?ssl-mode=REQUIRED'],
  ['Prisma on Cloud SQL', mysql, 'mysql://app:pw@localhost/shop?socket=/cloudsql/project:region:instance'],
  ['MariaDB', mysql, 'mariadb://app:pw@db.example/shop?ssl-mode=PREFERRED'],
  ['Upstash', redis, 'rediss://default:pw@cache.example:6379'],
  ['Railway', redis, 'redis://default:pw@cache.example:6379/?family=0'],
  ['Azure Cache', redis, 'rediss://:pw%3D@cache.example:6380/0'],
  ['Aiven for Valkey', redis, 'valkeys://default:pw@cache.example:12692'],
  ['Atlas', mongodb, 'mongodb+srv://app:pw@cluster.example/shop?retryWrites=true&w=majority'],
  ['a replica set', mongodb, 'mongodb://app:pw@a.example:27017,b.example:27017/shop?tls=true&replicaSet=rs0'],
])('a URL in the form of %s is accepted without a warning', async (_, create, database) => {
  const reports: unknown[] = []
  const report = (each: unknown) => void reports.push(each)
  const options = { onBackgroundFailure: report, logger: { warn: report } }
  await create({ database, ...options }).close()
  await (await backendFromUrl(database, options)).close()
  expect(reports).toEqual([])
})
