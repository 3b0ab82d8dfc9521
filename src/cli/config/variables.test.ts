import { describe, expect, test } from 'vitest'
import { cleanSettings, markedVariables, misspeltVariables, quotedVariables } from './variables.ts'

const settings = ['MANDATE_ON_LOSS', 'MANDATE_EXCLUSIVITY', 'MANDATE_DATA', 'MANDATE_TO']
const misspelt = (...names: string[]) =>
  misspeltVariables(Object.fromEntries(names.map((name) => [name, 'x'])), settings)

describe('a variable that is not a setting is reported', () => {
  test.each([
    ['MANDATE_ONLOSS', 'did you mean MANDATE_ON_LOSS?'],
    ['MANDATE_EXCLUSIVTY', 'did you mean MANDATE_EXCLUSIVITY?'],
    ['MANDATE_HTTP_TOKENS', 'did you mean MANDATE_HTTP_TOKEN?'],
    ['MANDATE_FOO', 'see mandate config print'],
    ['MANDATE_DATA_FOLDER', 'see mandate config print'],
  ])('%s', (name, hint) => {
    expect(misspelt(name)).toEqual([
      `the environment variable ${name} has no effect, there is no such setting: ${hint}`,
    ])
  })

  test('MANDATE_ID, which does not name the candidate, unless it is inherited from `run`', () => {
    expect(misspelt('MANDATE_ID')).toEqual([
      'the environment variable MANDATE_ID has no effect: to name this candidate, set MANDATE_CANDIDATE_ID',
    ])
    expect(misspelt('MANDATE_ID', 'MANDATE_ELECTION')).toHaveLength(1)
    expect(misspelt('MANDATE_ID', 'MANDATE_ELECTION', 'MANDATE_TOKEN', 'MANDATE_TOKEN_SCOPE')).toEqual([])
  })

  test('MANDATE_TOKEN outside of `run`, and a port that Kubernetes has not set', () => {
    expect(misspelt('MANDATE_TOKEN')).toEqual([expect.stringContaining('set MANDATE_HTTP_TOKEN')])
    expect(misspeltVariables({ MANDATE_HTTP_PORT: '4040' }, settings)).toHaveLength(1)
    expect(misspeltVariables({ MANDATE_HTTP_PORT: 'tcp://10.0.0.1:80' }, settings)).toEqual([])
  })

  test('except for those that `run` sets for its command, or Kubernetes for a Service', () => {
    expect(
      misspelt(
        'PATH',
        'MANDATE_DATA',
        'MANDATE_TOKEN_SCOPE',
        'MANDATE_PEERS_SERVICE_HOST',
        'MANDATE_SERVICE_PORT_HTTP',
        'MANDATE_PORT_7401_TCP_ADDR',
      ),
    ).toEqual([])
  })
})

test('line breaks from a Secret or a Windows file are trimmed from settings, but not from other variables', () => {
  expect(
    cleanSettings({ MANDATE_LEASE: '3s\r', MANDATE_SELF: 'a\n', OTHER: 'x\n', NONE: undefined }),
  ).toEqual({
    MANDATE_LEASE: '3s',
    MANDATE_SELF: 'a',
    OTHER: 'x\n',
    NONE: undefined,
  })
})

test('quotes that an env file left around a value are reported, if no shell removes them', () => {
  const env = { MANDATE_DATA: '"/data"\r', MANDATE_HEALTH: '"/a b/c"', MANDATE_SELF: 'a', OTHER: '"x"' }
  expect(quotedVariables(env, ['MANDATE_DATA', 'MANDATE_HEALTH', 'MANDATE_SELF', 'MANDATE_LEASE'])).toEqual([
    'the quotes around the value of MANDATE_DATA are part of the value: remove them',
  ])
})

test('the first variable of a file with a BOM is reported', () => {
  expect(markedVariables({ '\uFEFFMANDATE_HEALTH': 'x', '\uFEFFHOME': 'x', MANDATE_DATA: 'x' })).toEqual([
    'the environment variable MANDATE_HEALTH has no effect: save its file as UTF-8 without a BOM',
  ])
})
