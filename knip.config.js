import { entries } from './scripts/entries.mjs'

export default {
  entry: [
    ...entries.map(({ source }) => source),
    'src/cli/main.ts',
    '{src,simulator}/**/*.worker.ts',
    'scripts/{verify,fix,servers,generate,api-names}.mjs',
    'simulator/mutants/{trial,loader,vitest.config}.ts',
    'bench/*/*.{mjs,ts}',
    'examples/*/*.{js,ts}',
    'playground/{main,dashboard}.tsx',
    'test/chaos/main.ts',
  ],
  project: [
    '{src,simulator}/**/*.ts',
    'playground/**/*.{ts,tsx}',
    'test/**/*.ts',
    'scripts/**/*.mjs',
    'bench/**/*.{mjs,ts}',
    'examples/**/*.{js,ts}',
  ],
  ignoreDependencies: ['@arethetypeswrong/cli', 'publint', '@bufbuild/protoc-gen-es'],
  ignoreBinaries: [
    'mkfifo',
    'setpriv',
    'apt-get',
    'micromamba',
    'openssl',
    'xz',
    'protoc',
    'unshare',
    'ip',
    'mount',
    'umount',
  ],
  ignore: ['**/*.generated.ts'],
  ignoreExportsUsedInFile: true,
}
