// A grant is a campaign and a resignation, each of them on the disks of a majority.
import { once } from 'node:events'
import { request } from 'node:http'
import { json } from 'node:stream/consumers'
import { now } from '../harness/figures.mjs'

/** Repeats `grant` for `ms`, in all the elections at once. */
export async function grantsPerSecond(elections, ms, grant) {
  let grants = 0
  const since = now()
  const repeat = async (election) => {
    for (; now() - since < ms; grants++) await grant(election)
  }
  await Promise.all(elections.map(repeat))
  return (1000 * grants) / (now() - since)
}

async function post(url, path, body) {
  const sent = request(`${url}/v3/${path}`, { method: 'POST' }).end(JSON.stringify(body))
  const [response] = await once(sent, 'response')
  const answer = await json(response)
  if (response.statusCode !== 200) throw new Error(`${path}: ${answer.message}`)
  return answer
}

/** Uses the election service of etcd's leader through its JSON gateway, so that none of our code takes part. */
export async function etcdGrants({ urls }) {
  const states = await Promise.all(urls.map((url) => post(url, 'maintenance/status', {})))
  const url = urls[states.findIndex(({ header, leader }) => header.member_id === leader)]
  return async ({ concurrency, ms }) => {
    const leases = Array.from({ length: concurrency }, () => post(url, 'lease/grant', { TTL: 600 }))
    return grantsPerSecond(await Promise.all(leases), ms, async ({ ID }) => {
      const { leader } = await post(url, 'election/campaign', { name: btoa(ID), lease: ID })
      await post(url, 'election/resign', { leader })
    })
  }
}
