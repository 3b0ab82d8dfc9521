import { entries } from './scripts/entries.mjs'

export default {
  entry: [
    ...entries.map(({ source }) => source),
    'src/cli/main.ts',
    '{src,simulator}/**/*.worker.ts',
    'scripts/{verify,fix,servers,generate,api-names,smoke}.mjs',
    'scripts/mutate/{judge,vitest.config}.mjs',
    'simulator/mutants/{trial,loader,vitest.config}.ts',
    'bench/*/*.{mjs,ts}',
    'examples/*/*.{js,ts}',
    'playground/{main,dashboard}.tsx',
    'test/chaos/main.ts',
    'scripts/matrix/other-runtime.mjs',
    'scripts/newest.mjs',
    'scripts/newest/checks.mjs',
  ],
  project: [
    '{src,simulator}/**/*.ts',
    'playground/**/*.{ts,tsx}',
    'test/**/*.ts',
    'scripts/**/*.mjs',
    'bench/**/*.{mjs,ts}',
    'examples/**/*.{js,ts}',
  ],
  ignoreDependencies: ['@arethetypeswrong/cli', 'publint', '@bufbuild/protoc-gen-es', /-oldest$/],
  ignoreBinaries: [
    'mkfifo',
    'setpriv',
    'apt-get',
    'micromamba',
    'openssl',
    'dpkg-query',
    'protoc',
    'unshare',
    'ip',
    'mount',
    'umount',
  ],
  // The programs of the step `newest` import packages that only that step installs.
  ignore: ['**/*.generated.ts', 'scripts/newest/programs/*'],
  ignoreExportsUsedInFile: true,
}
