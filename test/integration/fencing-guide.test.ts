/** Runs the HTTP handler of docs/guides/fencing.md. The other recipes run on real servers. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { fenceHeaders } from '../../src/fencing/index.ts'
import { documentedCode, importWithSources } from '../conformance/documented-example.ts'

it("a former leader's stalled upload does not hold up its successor, and is refused when it ends", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-tokens-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const printed = documentedCode('guides/fencing', '## HTTP')
  const { answer } = await importWithSources<{ answer: (request: Request) => Promise<Response> }>(
    'fencing-http',
    `const handle = async (body: string) => new Response(body)
    ${printed.replace("'./data/tokens.json'", JSON.stringify(join(folder, 'tokens.json')))}`,
  )
  const post = (token: bigint, body: string | ReadableStream) => {
    const headers = fenceHeaders({ election: 'billing', scope: 'test', token })
    return answer(new Request('http://127.0.0.1/', { method: 'POST', headers, body, duplex: 'half' }))
  }

  const upload = new TransformStream()
  const stalled = post(1n, upload.readable)
  expect(await (await post(1n, 'first')).text()).toBe('first')
  expect(await (await post(2n, 'second')).text()).toBe('second')
  await upload.writable.close()
  expect((await stalled).status).toBe(412)
})
