// The smoke test of Bun and Deno: a Raft peer leads again from its own log, and a shared secret is refused.
import assert from 'node:assert/strict'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { createElection } from 'mandate'
import { raft } from 'mandate/raft'

const folder = resolve(mkdtempSync('runtime-'))
const peers = { a: JSON.parse(process.env.PEERS).a }

async function leadOnce(options) {
  const backend = raft({ self: 'a', peers, dataDir: join(folder, 'a'), ...options })
  const election = createElection({ name: 'job', backend })
  try {
    return (await election.campaign()).token
  } finally {
    await election.close()
  }
}

const first = await leadOnce()
assert.ok((await leadOnce()) > first)

const secretFile = join(folder, 'secret')
writeFileSync(secretFile, crypto.randomUUID(), { mode: 0o600 })
await assert.rejects(leadOnce({ secretFile }), { code: 'UNSUPPORTED' })
