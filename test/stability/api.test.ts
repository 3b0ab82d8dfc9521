import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { entries } from '../../scripts/entries.mjs'
import { apiFacts } from './api-facts.ts'
import { apiReport } from './api-report.ts'
import { lostNames } from './names.ts'

it('the public types are those that were reviewed (see "Stability" in CONTRIBUTING.md)', async () => {
  const paths = entries.map(({ specifier, module }) => [specifier, join(root, `lib/${module}.d.ts`)] as const)
  const report = apiReport(Object.fromEntries(paths))
  await expect(report).toMatchFileSnapshot('api.txt')
  // A later release has to be able to read this report.
  expect(apiFacts(report)).toContain("LockKind is 'configmaps'")
})

describe('the report', () => {
  const PACKAGE = {
    index: `export { connect, defineDriver } from './connect.ts';
/** @experimental */
export type { Driver } from './options.ts';`,
    connect: `import type { Driver, Options } from './options.ts';
/** Opens a connection. */
export declare function connect(options: Options): import('./options.ts').Result;
/** @experimental */
export declare function defineDriver(driver: Driver): void;
export declare function helper(): void;`,
    options: `interface Common {
    /** How long to wait. @default 100 */
    readonly waitMs?: number;
}
export interface Options extends Common {
    /** @internal */
    readonly driver?: Driver;
    readonly logger?: Logger;
    readonly onChange?: (state: State, name: string) => void;
}
interface Logger {
    warn(line: string): void;
}
type State = { readonly is: 'open'; readonly at: number } | { readonly is: 'shut'; readonly at: number };
export type Result = 'won' | 'lost';
export interface Driver {
    open(): void;
}`,
  }

  function reportAfter(from: string, to: string): string {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'mandate-api-'))
    expect(Object.values(PACKAGE).join()).toContain(from)
    for (const [name, text] of Object.entries(PACKAGE))
      writeFileSync(join(folder.path, `${name}.d.ts`), text.replace(from, to))
    return apiReport({ shop: join(folder.path, 'index.d.ts') })
  }

  const lostBy = (from: string, to: string) =>
    lostNames(apiFacts(reportAfter('', '')), apiFacts(reportAfter(from, to)))

  it.each([
    ['an inherited option that becomes required', 'waitMs?', 'waitMs'],
    ['another default', '@default 100', '@default 200'],
    ['a value that leaves a union', " | 'lost'", ''],
    ['an export that has gone', 'connect, define', 'define'],
    ['a function that is only exported as a type', '{ connect,', '{ type connect,'],
    ['a stable function that becomes experimental', 'Opens a connection.', '@experimental'],
    ['a further required parameter', 'options: Options', 'options: Options, name: string'],
    ['another type of an option', 'waitMs?: number', 'waitMs?: string'],
    ['an interface that no longer inherits', ' extends Common', ''],
    ['a further required option', 'waitMs?: number;', 'waitMs?: number;\n    readonly retries: number;'],
    ['a further method that a passed object needs', 'warn(line', 'error(): void;\n    warn(line'],
    ['a further parent of a passed object', 'interface Logger', 'interface Logger extends Disposable'],
    ['a wider result', " | 'lost'", " | 'lost' | undefined"],
    ['a wider parameter of a callback', 'name: string)', 'name: string | undefined)'],
    ['a wider parameter of a method of a passed object', 'line: string', 'line: string | Error'],
    ['a wider member of one variant of a received union', 'at: number };', 'at: number | null };'],
    ['a member that only one variant loses', "'shut'; readonly at: number", "'shut'"],
  ])('shows %s, which no later release may have', (_change, from, to) => {
    expect(reportAfter(from, to)).not.toBe(reportAfter('', ''))
    expect(lostBy(from, to)).not.toEqual([])
  })

  it.each([
    ['a further option', 'waitMs?: number;', 'waitMs?: number;\n    readonly retries?: number;'],
    ['a further value', " | 'lost'", " | 'tied' | 'lost'"],
    ['a further optional parameter', 'options: Options', 'options: Options, name?: string'],
    ['an option that takes more', 'waitMs?: number', 'waitMs?: number | string'],
    ['an optional method of a passed object', 'warn(line', 'error?(): void;\n    warn(line'],
    ['a further member of a received object', 'at: number };', 'at: number; readonly by: string };'],
    ['a further variant of a received union', 'type State =', "type State = { readonly is: 'new' } |"],
    ['a further overload', 'export declare function helper', 'export declare function connect'],
    ['a further export', '{ connect,', '{ helper, connect,'],
    ['other words for the same default', '@default 100', '@default 100, which suits most'],
  ])('shows %s, which a later release may have', (_change, from, to) => {
    expect(reportAfter(from, to)).not.toBe(reportAfter('', ''))
    expect(lostBy(from, to)).toEqual([])
  })

  it.each([
    ['a reworded docstring', 'How long to wait.', 'The time limit.'],
    ['an internal member', 'driver?:', 'store:'],
    ['an experimental type', 'open()', 'start()'],
    ['an experimental function', '(driver: Driver)', '()'],
    ['a function that no entry point exports', 'helper()', 'helper(n: number)'],
  ])('ignores %s', (_change, from, to) => {
    expect(reportAfter(from, to)).toBe(reportAfter('', ''))
  })
})
