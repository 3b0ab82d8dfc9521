/** Runs the HTTP recipe of docs/guides/fencing.md. The other recipes run on real servers. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { fenceHeaders } from '../../src/fencing/index.ts'
import { documentedCode } from '../conformance/documented-example.ts'
import { printedProgram, sellWithPause } from '../support/fencing/paused-sale.ts'

type Answer = (request: Request) => Promise<Response>

async function serviceWith(handle: (request: Request, body: string) => Promise<Response>): Promise<Answer> {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-tokens-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const printed = documentedCode('guides/fencing', '### HTTP')
    .replace("'./data/tokens.json'", JSON.stringify(join(folder, 'tokens.json')))
    .replace('export async', 'return async')
  return (await printedProgram(printed, { handle })) as Answer
}

it("a former leader's stalled upload does not hold up its successor, and is refused when it ends", async () => {
  const answer = await serviceWith(async (_, body) => new Response(body))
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

it('a holder that is paused between its read and its write does not sell the seat a second time', async () => {
  let sales = 0
  const answer = await serviceWith(async ({ method }) => {
    if (method === 'POST') sales++
    return new Response(sales === 0 ? 'free' : 'sold')
  })
  const fetch = (url: string, options: RequestInit) => answer(new Request(url, options))
  const printed = documentedCode('guides/fencing', 'The leader sends its fence')

  const refusal = await sellWithPause(({ shop, pause }) =>
    printedProgram(printed, { shop, fetch, url: 'http://127.0.0.1/', seat: '17', priceOf: pause }),
  )
  expect([sales, refusal]).toMatchObject([1, { message: expect.stringContaining('412') }])
})
