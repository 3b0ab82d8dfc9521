import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { entries } from '../../scripts/entries.mjs'
import { apiReport } from './api-report.ts'

it('the public types are those that were reviewed (see "Stability" in CONTRIBUTING.md)', async () => {
  const paths = entries.map(({ specifier, module }) => [specifier, join(root, `lib/${module}.d.ts`)] as const)
  await expect(apiReport(Object.fromEntries(paths))).toMatchFileSnapshot('api.txt')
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
}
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

  it.each([
    ['an inherited option that becomes required', 'waitMs?', 'waitMs'],
    ['another default', '@default 100', '@default 200'],
    ['a value that leaves a union', " | 'lost'", ''],
    ['an export that has gone', 'connect, define', 'define'],
    ['a function that is only exported as a type', '{ connect,', '{ type connect,'],
    ['a stable function that becomes experimental', 'Opens a connection.', '@experimental'],
  ])('shows %s', (_change, from, to) => {
    expect(reportAfter(from, to)).not.toBe(reportAfter('', ''))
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
