/** The schemes and keys of backend URLs and of a configuration's `backend`, as the errors for unknown ones list them. */
import { isTlsKey } from '../../src/input/url-tls.ts'
import { databaseObject } from '../../src/url/database.ts'
import { describeObject, describeUrl } from '../../src/url/kinds.ts'

const UNKNOWN = 'zzzzzzzzzzzz'
const TLS_KEYS = ['sslmode', 'sslrootcert', 'sslcert', 'sslkey']

export function urlNames(): string[] {
  const ofSchemes = listAfter('Use one of: ', urlProblems(`${UNKNOWN}://host`)).flatMap((scheme) => {
    const settings = listAfter('expected one of ', objectProblems({ type: scheme, [UNKNOWN]: 1 }))
    return [
      `url ${scheme}`,
      ...settings.map((setting) => `backend ${scheme} ${setting}`),
      ...keysOf(scheme, settings).map((key) => `url ${scheme} ${key}`),
    ]
  })
  return [...ofSchemes, ...TLS_KEYS.filter(isTlsKey).map((key) => `url DATABASE ${key}`)]
}

/** A key that takes one of several words is also listed with each of them. */
function keysOf(scheme: string, settings: readonly string[]): string[] {
  const urlWith = (key: string) => `${scheme}://host?${key}=${UNKNOWN}`
  // A database's URL leaves unknown keys to its client.
  if (databaseObject(urlWith(UNKNOWN)) !== undefined)
    return settings.filter((key) => databaseObject(urlWith(key))?.[key] === UNKNOWN)
  return listAfter('expected one of ', urlProblems(urlWith(UNKNOWN))).flatMap((key) => [
    key,
    ...listAfter(`'${UNKNOWN}': use `, urlProblems(urlWith(key))).map((word) => `${key}=${word}`),
  ])
}

function urlProblems(url: string): string[] {
  const problems: string[] = []
  describeUrl(url, '/', problems)
  return problems
}

function objectProblems(backend: object): string[] {
  const problems: string[] = []
  describeObject(backend, '/', problems)
  return problems
}

const listAfter = (words: string, problems: readonly string[]): string[] =>
  problems.flatMap((problem) => problem.split(words)[1]?.split(/, | or /) ?? [])
