import { expect, it } from 'vitest'
import type { Spread } from '../../src/spread/index.ts'
import { documentedCode, importWithSources } from '../conformance/documented-example.ts'
import { SpreadWorld } from '../support/spread-world.ts'

type Forward = (url: string) => Promise<Response>
type Route = (tenants: Spread, forward: Forward) => Promise<Response | undefined>

const { route } = await importWithSources<{ route: Route }>(
  'routing',
  `export async function route(tenants, forward) {\n${documentedCode('guides/spread', '## Routing requests')}\nreturn response\n}`,
)

it.each([
  ['runs', 200, () => undefined],
  ['waits for a retry', 503, () => Promise.reject(new Error('401 token revoked'))],
])('a request for a key that %s is answered with %i after at most one hop', async (_, status, work) => {
  const world = new SpreadWorld(['acme'])
  const replicas = ['0', '1'].map((url) =>
    world.add({ work, onError: () => 'retry', candidate: { metadata: { url } } }),
  )
  await world.cluster.until(() => world.started.length > 0)
  await world.cluster.advance(100)
  const send = async (url: string, hops = 0): Promise<Response> => {
    expect(hops).toBeLessThanOrEqual(1)
    return (
      (await route(replicas[Number(url)]!.spread, (next) => send(next, hops + 1))) ?? new Response('handled')
    )
  }
  for (const url of ['0', '1']) expect((await world.cluster.run(send(url))).status).toBe(status)
})
