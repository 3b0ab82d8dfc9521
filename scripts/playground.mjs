// `npm run playground`: builds the page of playground/, and the script of the dashboard, which shares its pictures, into
// lib/playground/. They are compressed there, so that the package is small. `mandate playground` serves them.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync } from 'node:zlib'
import { rolldown } from 'rolldown'

const root = resolve(fileURLToPath(import.meta.url), '../..')
const [from, to] = [join(root, 'playground'), join(root, 'lib/playground')]

export async function buildPlayground() {
  rmSync(to, { recursive: true, force: true })
  mkdirSync(to, { recursive: true })
  const write = (name, content) => writeFileSync(join(to, `${name}.br`), brotliCompressSync(content))
  // One after the other, so that the small script has no part in common with the large one.
  for (const name of ['main', 'dashboard']) {
    const build = await rolldown({
      input: join(from, `${name}.tsx`),
      platform: 'browser',
      tsconfig: join(from, 'tsconfig.json'),
      transform: { target: 'es2022' },
    })
    const { output } = await build.generate({ minify: true, comments: false })
    write(`${name}.js`, output[0].code)
    await build.close()
  }
  for (const name of ['index.html', 'style.css', 'icon.svg']) write(name, readFileSync(join(from, name)))
}

if (process.argv[1] !== undefined && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  await buildPlayground()
  console.log('the page is built: `node bin/mandate.js playground` serves it')
}
