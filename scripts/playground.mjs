// `npm run playground`: builds the playground, which runs in a browser, into lib/playground/.
import { copyFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'rolldown'

const root = resolve(fileURLToPath(import.meta.url), '../..')
const [from, to] = [join(root, 'playground'), join(root, 'lib/playground')]

export async function buildPlayground() {
  await build({
    input: join(from, 'main.tsx'),
    platform: 'browser',
    tsconfig: join(from, 'tsconfig.json'),
    transform: { target: 'es2022' },
    output: { dir: to, minify: true, comments: false },
  })
  for (const name of ['index.html', 'style.css', 'icon.svg']) copyFileSync(join(from, name), join(to, name))
}

if (process.argv[1] !== undefined && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  await buildPlayground()
  console.log('the page is built: `node bin/mandate.js playground` serves it')
}
