import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compilePrograms, testExamples } from './programs.ts'
import { built, isCheckout, promisedVersions, type Build } from './releases.ts'

it.for(promisedVersions)(
  "the programs in the manual of %s compile against the checkout's types",
  async (version) => {
    const { ok, output, count } = await compilePrograms(await built(version))
    expect(ok, output).toBe(true)
    expect(count).toBeGreaterThan(50)
  },
)

// The checkout's own examples have their tests in test/examples/.
it.for(promisedVersions.filter((version) => !isCheckout(version)))(
  'the examples of %s pass their tests on the checkout',
  { timeout: 600_000 },
  async (version) => {
    const { ok, output } = await testExamples(await built(version))
    expect(ok, output).toBe(true)
  },
)

function releaseWith(files: Readonly<Record<string, string>>): Build {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'mandate-release-'))
  onTestFinished(() => folder.remove())
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true })
    writeFileSync(join(folder.path, path), text)
  }
  return { name: 'made-up', folder: folder.path }
}

it('a program that needs what the checkout lacks is noticed, unless it is experimental', async () => {
  const page = (names: string) => `\`\`\`ts\nimport { ${names} } from 'mandate'\n\`\`\`\n`
  const { ok, output } = await compilePrograms(
    releaseWith({
      'README.md': page('createQueue'),
      'docs/drivers.md': page('defineStore, createDriver'),
      'examples/flows/main.ts': "import { createFlow } from 'mandate/app'\n",
    }),
  )
  expect(ok).toBe(false)
  expect(output.match(/create(Queue|Driver|Flow)/g)?.toSorted()).toEqual(['createFlow', 'createQueue'])
})

it('an example whose option the checkout refuses is noticed', async () => {
  const { ok, output } = await testExamples(
    releaseWith({
      'tsconfig.base.json': '{}',
      'examples/main.mjs': "import { memory } from 'mandate/memory'\nmemory({ retiredOption: 1 })\n",
      'test/examples/examples.long.test.ts': `import { execFileSync } from 'node:child_process'
import { it } from 'vitest'
it('runs', () => execFileSync(process.execPath, ['examples/main.mjs']))\n`,
    }),
  )
  expect(ok).toBe(false)
  expect(output).toContain('INVALID_OPTIONS')
})
