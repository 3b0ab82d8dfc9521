// `npm run pack:npm`: packs the build under the name in `config.publishedName` of package.json. On npm, `mandate` belongs
// to an unrelated tool, so only this tarball has another name. See "The first publication" in RELEASING.md.
import { execFileSync } from 'node:child_process'
import {
  copyFileSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

const root = join(import.meta.dirname, '..')

interface Manifest {
  readonly name: string
  readonly config?: { readonly publishedName?: string }
  readonly scripts?: object
}

const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest

export function packForNpm(name: string | undefined, tarball: string): void {
  if (!name || name === manifestIn(root).name)
    throw new Error(
      'choose a name that you own on npm, with `npm pkg set config.publishedName=@OWNER/mandate`',
    )
  using work = mkdtempDisposableSync(join(tmpdir(), 'mandate-pack-'))
  const run = (file: string, ...args: string[]) =>
    execFileSync(file, args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim()
  run('npm', 'pack', '--ignore-scripts', '--pack-destination', work.path)
  run('tar', '-xzf', join(work.path, readdirSync(work.path)[0]!), '-C', work.path)

  // The scripts need the repository. The release workflow recognizes a version of its own by `gitHead`.
  const folder = join(work.path, 'package')
  const { scripts: _scripts, config: _config, ...manifest } = manifestIn(folder)
  const renamed = { ...manifest, name, gitHead: run('git', 'rev-parse', 'HEAD') }
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(renamed, null, 2)}\n`)
  const packed = run('npm', 'pack', folder, '--silent', '--pack-destination', folder)
  mkdirSync(dirname(tarball), { recursive: true })
  copyFileSync(join(folder, packed), tarball)
}

if (import.meta.main) {
  const tarball = join(root, '.cache/npm.tgz')
  packForNpm(manifestIn(root).config?.publishedName, tarball)
  console.log(tarball)
}
