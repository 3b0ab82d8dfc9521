// A candidate written with client-go, which competes with Mandate for a Lease. It has to be compiled with Go, so tests
// use it only if CLIENT_GO_CANDIDATE names the program.
import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { kubernetes } from './kubernetes.mjs'

const name = 'client-go'
const candidate = process.env['CLIENT_GO_CANDIDATE']

/** @type {import('../servers.mjs').ServerKind} */
export const clientGo = {
  name,
  obtainable: () => candidate !== undefined && kubernetes.obtainable(),
  find(where) {
    if (candidate === undefined || !existsSync(candidate) || kubernetes.find(where) === undefined)
      return undefined
    return { name, version: 'as found', from: dirname(candidate), programs: { candidate } }
  },
  fetch() {
    throw new Error('it needs a compiled candidate and kube-apiserver')
  },
  byHand: 'build test/servers/client-go/candidate.go, and set CLIENT_GO_CANDIDATE to the path of the program',
}
