import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  checkImports,
  checkRepositoryImports,
  importsOf,
  readSources,
  LAYERS,
  layerOf,
} from '../../scripts/check-imports.mjs'

/** Checks a small tree: a map from paths below src/ to texts. */
const check = (tree: Record<string, string>): string[] =>
  checkImports(new Map(Object.entries(tree).map(([path, text]) => [posix.join('src', path), text])))

/** A tree of one file that imports another one. */
const importing = (from: string, to: string): Record<string, string> => ({
  [from]: `import type { X } from './${posix.relative(posix.dirname(`/src/${from}`), `/src/${to}`)}'\n`,
  [to]: 'export type X = 1\n',
})

describe('the import checker lets pass', () => {
  it.each([
    ['errors.ts', 'seams/clock.ts', 'no'],
    ['seams/clock.ts', 'errors.ts', 'yes'],
    ['embedded/protocols/raft/step.ts', 'embedded/protocols/registry/apply.ts', 'yes'],
    ['embedded/protocols/raft/step.ts', 'embedded/protocols/quorum/count.ts', 'yes'],
    ['embedded/protocols/raft/step.ts', 'fencing/guard.ts', 'no'],
    ['embedded/protocols/raft/step.ts', 'observability/channels.ts', 'no'],
    ['embedded/protocols/raft/step.ts', 'system/clock.ts', 'no'],
    ['lease/deadline.ts', 'embedded/cluster/raft/raft-engine.ts', 'no'],
    ['embedded/cluster/raft/raft-engine.ts', 'embedded/protocols/raft/step.ts', 'yes'],
    ['embedded/cluster/raft/raft-engine.ts', 'system/clock.ts', 'no'],
    ['embedded/cluster/tcp/socket.ts', 'system/clock.ts', 'yes'],
    ['embedded/cluster/raft/raft-engine.ts', 'contract/backend.ts', 'no'],
    ['backends/raft.ts', 'embedded/cluster/raft/raft-engine.ts', 'yes'],
    ['backends/raft.ts', 'election/election.ts', 'no'],
    ['election/lead.ts', 'contract/backend.ts', 'yes'],
    ['election/lead.ts', 'backends/raft.ts', 'no'],
    ['election/lead.ts', 'embedded/cluster/raft/raft-engine.ts', 'no'],
    ['election/lead.ts', 'observability/metrics.ts', 'no'],
    ['election/health.ts', 'embedded/protocols/detector/detector.ts', 'no'],
    ['backends/database/campaign.ts', 'embedded/drivers/embedded/refusals.ts', 'no'],
    ['backends/postgres.ts', 'backends/raft.ts', 'no'],
    ['embedded/drivers/raft/session.ts', 'embedded/cluster/wire/messages.ts', 'yes'],
    ['embedded/cluster/wire/messages.ts', 'embedded/drivers/raft/session.ts', 'no'],
    ['lease/deadline.ts', 'embedded/protocols/quorum/count.ts', 'no'],
    ['diagnosis/survey.ts', 'embedded/drivers/report/cluster-report.ts', 'no'],
    ['dashboard/page/peers.ts', 'embedded/cluster/wire/messages.ts', 'no'],
    ['cli/commands/status.ts', 'embedded/drivers/embedded/missing-quorum.ts', 'no'],
    ['cli/commands/status.ts', 'backends/raft.ts', 'no'],
    ['cli/peers/commands/members.ts', 'embedded/drivers/embedded/missing-quorum.ts', 'yes'],
    ['observability/metrics.ts', 'contract/backend.ts', 'yes'],
    ['create-election.ts', 'system/clock.ts', 'yes'],
    ['index.ts', '../simulator/run.ts', 'no'],
    ['cli/main.ts', '../simulator/run.ts', 'no'],
    ['cli/commands/index.ts', '../simulator/run.ts', 'yes'],
    ['embedded/cluster/raft/raft-engine.test.ts', '../simulator/run.ts', 'yes'],
    ['../simulator/run.ts', 'embedded/cluster/raft/raft-engine.ts', 'yes'],
    ['backends/raft.ts', 'testing/index.ts', 'no'],
  ])('%s importing %s: %s', (from, to, allowed) => {
    expect(check(importing(from, to)).length === 0 ? 'yes' : 'no').toBe(allowed)
  })

  it.each([
    ['embedded/protocols/raft/step.ts', 'node:crypto', 'no'],
    ['embedded/cluster/raft/raft-engine.ts', 'node:net', 'no'],
    ['embedded/cluster/session.ts', 'node:timers', 'no'],
    ['embedded/cluster/tcp/socket.ts', 'node:net', 'yes'],
    ['embedded/cluster/log/segment.ts', 'node:fs', 'yes'],
    ['embedded/cluster/log/append-worker.ts', 'node:worker_threads', 'yes'],
    ['embedded/cluster/tcp/socket.ts', 'ws', 'no'],
    ['election/lead.ts', 'yaml', 'no'],
    ['cli/main.ts', 'commander', 'yes'],
    ['seams/clock.ts', 'node:perf_hooks', 'no'],
  ])('%s importing the module %s: %s', (from, specifier, allowed) => {
    const problems = check({ [from]: `import x from '${specifier}'\n` })
    expect(problems.length === 0 ? 'yes' : 'no').toBe(allowed)
  })
})

describe('the import checker reports', () => {
  it('a cycle, even one of three files with only types', () => {
    expect(
      check({
        'lease/a.ts': "import { b } from './b.ts'\n",
        'lease/b.ts': "export type { C } from './c.ts'\n",
        'lease/c.ts': "import type {\n  A,\n} from './a.ts'\n",
      }),
    ).toEqual(['cycle: src/lease/a.ts -> src/lease/b.ts -> src/lease/c.ts -> src/lease/a.ts'])
  })

  it('a file in a folder that is not in the table', () => {
    expect(check({ 'shared/thing.ts': '' })).toEqual([expect.stringContaining('belongs to no layer')])
  })

  it('an import without .ts, of a missing file, of a test and from outside of src', () => {
    expect(
      check({
        'lease/a.ts': "import './b.js'\nimport './c.ts'\nimport './d.test.ts'\nimport '../../bench/e.ts'\n",
        'lease/b.ts': '',
        'lease/d.test.ts': '',
      }),
    ).toHaveLength(4)
  })

  it('imports in every form, and not those in comments', () => {
    const { specifiers, unread } = importsOf(
      [
        "// import '1'",
        "/** import '2' */",
        "import '3'",
        "import four from '4'",
        "import {\n  type five,\n} from '5'",
        "export * from '6'",
        "const seven = await import('7')",
        "type Eight = import('8').Eight",
        'const from = x ? `a` : "from b"',
      ].join('\n'),
    )
    expect(new Set(specifiers)).toEqual(new Set(['3', '4', '5', '6', '7', '8']))
    expect(unread).toEqual([])
  })

  it('an import that it cannot read', () => {
    expect(check({ 'cli/main.ts': 'await import(name)\n' })).toEqual([
      expect.stringContaining('cannot be read'),
    ])
  })
})

describe('the rule over the whole repository', () => {
  it('fails for a tree that is empty and for one that breaks a rule', () => {
    using scratch = mkdtempDisposableSync(join(tmpdir(), 'mandate-imports-'))
    const root = scratch.path
    mkdirSync(join(root, 'src'))
    expect(checkRepositoryImports(root)).toHaveLength(1)
    for (const [path, text] of Object.entries(
      importing('embedded/protocols/a.ts', 'embedded/cluster/tcp/socket.ts'),
    )) {
      mkdirSync(dirname(join(root, 'src', path)), { recursive: true })
      writeFileSync(join(root, 'src', path), text)
    }
    expect(checkRepositoryImports(root)).toEqual([
      'src/embedded/protocols/a.ts: embedded/protocols must not import embedded/cluster (src/embedded/cluster/tcp/socket.ts)',
    ])
  })

  it('permits no import between folders that the code does not use', () => {
    const used = new Set<string>()
    for (const [path, text] of readSources(join(import.meta.dirname, '../..')) as Map<string, string>) {
      const specifiers: string[] = path.endsWith('.test.ts') ? [] : importsOf(text).specifiers
      for (const specifier of specifiers.filter((each) => each.startsWith('.')))
        used.add(`${layerOf(path)} -> ${layerOf(posix.join(posix.dirname(path), specifier))}`)
    }
    const permitted = Object.entries(LAYERS).flatMap(([layer, { imports }]) =>
      imports.map((target: string) => `${layer} -> ${target}`),
    )
    expect(permitted.filter((permission) => !used.has(permission))).toEqual([])
  })

  it('assigns every folder of the table', () => {
    const paths = Object.keys(LAYERS).map((layer) => {
      if (layer === 'simulator') return 'simulator/run.ts'
      if (layer === 'engines') return 'src/backends/raft.ts'
      if (['index', 'create-election', 'errors'].includes(layer)) return `src/${layer}.ts`
      return layer === 'channels' || layer === 'metrics'
        ? `src/observability/${layer}.ts`
        : `src/${layer}/x.ts`
    })
    expect(paths.map((path) => layerOf(path))).toEqual(Object.keys(LAYERS))
  })
})
