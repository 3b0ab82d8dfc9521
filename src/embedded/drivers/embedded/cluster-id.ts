/** The id that keeps clusters apart. Data directories and handshakes are checked against it. */
import { createHash } from 'node:crypto'

/** The longest list whose subsets are searched. A list of this length has 4096. */
const SEARCHED_MAX = 12

export interface ClusterId {
  /** The scope of the tokens. */
  readonly name: string
  /** The full id, which includes a hash of the cluster's original settings. */
  readonly whole: string
  /** The value for the `cluster` option of a process whose peer list differs from the original one. */
  readonly option: string
  /** Returns the original peers among `peers`, sorted, or undefined if some of them are missing. */
  firstAmong(peers: readonly string[]): readonly string[] | undefined
  /**
   * Whether a cluster with this whole id may be ours: a named Raft cluster that began with a majority of our list. The
   * added peers are then too few to bootstrap a cluster of their own.
   */
  mayBe(whole: string): boolean
  /** Adopts the id of such a cluster. Returns false if `mayBe` does. */
  adopt(whole: string): boolean
}

interface Agreed {
  /** Empty for Raft. */
  readonly engine: readonly string[]
  readonly peers: Readonly<Record<string, string>>
  readonly tokenBase: bigint
}

/**
 * Processes must agree on the engine, the original voters and the token base. Different voters could elect a second
 * leader, and a different base could issue a token twice. In a cluster with a name, addresses may differ.
 *
 * `given` is a name, or the full id of a running cluster, such as `billing~1f0c93ab`, or `~eeabc8dd14184883` if it has
 * no name.
 */
export function clusterIdOf(given: string | undefined, { engine, peers, tokenBase }: Agreed): ClusterId {
  const [, givenName = given ?? '', givenHash] =
    /^(.+)~([0-9a-f]{8})$/.exec(given ?? '') ?? /^()~([0-9a-f]{16})$/.exec(given ?? '') ?? []
  const hashOf = (ids: readonly string[]): string => {
    const sorted = ids.toSorted()
    return givenName === ''
      ? hash([...engine, sorted.map((id) => [id, peers[id]]), tokenBase.toString()], 16)
      : hash([...engine, sorted, tokenBase.toString()], 8)
  }
  const listed = Object.keys(peers)
  let first = givenHash ?? hashOf(listed)
  const mayGrow = givenName !== '' && givenHash === undefined && engine.length === 0
  const mayBe = (whole: string): boolean =>
    mayGrow &&
    partOf(listed, (some) => 2 * some.length > listed.length && whole === `${givenName}~${hashOf(some)}`) !==
      undefined
  return {
    name: givenName === '' ? first : givenName,
    get whole() {
      return givenName === '' ? first : `${givenName}~${first}`
    },
    get option() {
      return `${givenName}~${first}`
    },
    mayBe,
    adopt: (whole) => {
      if (!mayBe(whole)) return false
      first = whole.slice(givenName.length + 1)
      return true
    },
    firstAmong: (ids) =>
      hashOf(ids) === first ? ids.toSorted() : partOf(ids, (some) => hashOf(some) === first),
  }
}

/** Returns the first subset of `ids` that passes the test. */
function partOf(
  ids: readonly string[],
  passes: (some: readonly string[]) => boolean,
): readonly string[] | undefined {
  const sorted = ids.toSorted()
  if (sorted.length > SEARCHED_MAX) return undefined
  for (let choice = 1; choice < 2 ** sorted.length; choice++) {
    const some = sorted.filter((_, place) => (choice >> place) % 2 === 1)
    if (passes(some)) return some
  }
  return undefined
}

function hash(agreed: unknown, length: number): string {
  return createHash('sha256').update(JSON.stringify(agreed)).digest('hex').slice(0, length)
}
