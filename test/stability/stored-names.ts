/**
 * Where the product stores work with awkward names. If two releases disagreed, both would hold the same lock or key. These
 * are the inputs that a well-meant trimming, folding or redacting would change.
 */
import { createMandate } from '../../src/app/index.ts'
import { standbyName } from '../../src/backends/database/row-names.ts'
import { placeOf } from '../../src/backends/local/folder.ts'
import { testCluster } from '../../src/testing/index.ts'
import { untilAborted } from './until-aborted.ts'

const INPUTS = {
  plain: 'report',
  capitals: 'Send Mail',
  'composed-accent': 'caf\u00e9',
  'combining-accent': 'cafe\u0301',
  ligature: '\ufb01le',
  emoji: 'order \u{1f4e6}',
  'inner-spaces': 'a  b',
  'outer-spaces': ' order 7 ',
  path: 'a//b/../c.d',
  escape: 'a%20b',
  password: 'https://app:secret@db.example/shop?token=abc',
  'leading-zeros': 'shard-007',
  'long-number': 'order-12345678901234567890',
  uuid: '0198C5F2-7B1E-7A30-9D4C-2F6E8A1B3C5D',
  long: 'n'.repeat(200),
  reserved: 'jobs',
}

export async function storedNames(): Promise<string[]> {
  const lines: string[] = []
  for (const [label, input] of Object.entries(INPUTS)) {
    const names = {
      ...(await electionsOf(input)),
      folder: placeOf('elections', input),
      row: standbyName(input, input),
    }
    for (const [what, name] of Object.entries(names))
      lines.push(`stored ${what} ${label} ${JSON.stringify(name)}`)
  }
  return lines
}

/** The names come from running work, so that a change anywhere between the call and the store shows. */
async function electionsOf(input: string): Promise<Record<string, string>> {
  const cluster = testCluster()
  const { backend } = cluster.process('a')
  const names: Record<string, string> = {}
  const record = (what: string, work: { readonly electionName: string; readonly signal: AbortSignal }) => {
    names[what] = work.electionName
    return untilAborted(work)
  }
  // Within an application, a name belongs to only one job, loop or spread.
  const application = (name: string) => createMandate({ name, backend, drainMs: 0 })
  const [shop, mail, crm] = [application('shop'), application('mail'), application('crm')]
  shop.spread('tenants', [input], (_key, leadership) => record('key', leadership))
  const mayNameWork = input === input.trim()
  if (mayNameWork) {
    shop.loop(input, (leadership) => record('loop', leadership))
    mail.every(input, '1h', (run) => record('job', run))
    crm.spread(input, ['a'], (_key, leadership) => record('spread', leadership))
  }
  await cluster.until(() => Object.keys(names).length === (mayNameWork ? 4 : 1))
  names['lock'] = await cluster.run(shop.lock(input, (lock) => lock.toJSON().election))
  names['listed-lock'] = await cluster.run(
    shop.lock([input, 'b'], ({ locks }) => locks[0]!.toJSON().election),
  )
  await cluster.run(Promise.all([shop, mail, crm].map(({ close }) => close())))
  return names
}
