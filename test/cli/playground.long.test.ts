import { afterEach, beforeEach, expect, test } from 'vitest'
import { Stage, until } from './processes.ts'

let stage: Stage
beforeEach(() => void (stage = new Stage()))
afterEach(() => stage.close())

async function start(...args: string[]) {
  const served = stage.start(['playground', ...args])
  await until(
    () => served.stdout.includes('\n'),
    'the address',
    () => served.stderr,
  )
  return served
}

test('the page is served with its policy until Ctrl-C, which ends with 0', async () => {
  const served = await start('--port', '0')
  const [url = ''] = /http:\S+/.exec(served.stdout) ?? []
  const page = await fetch(url)
  expect(page.status).toBe(200)
  expect(page.headers.get('content-security-policy')).toContain("default-src 'none'")
  const files = Array.from(
    (await page.text()).matchAll(/(?:src|href)="\.\/([^"]+)"/g),
    ([, name = '']) => name,
  )
  expect(files).toContain('main.js')
  for (const name of files) expect((await fetch(`${url}${name}`)).status, name).toBe(200)
  expect((await fetch(`${url}../../package.json`)).status).toBe(404)
  served.kill('SIGINT')
  expect(await served.ended).toBe(0)
})

test('a port that is taken, and one that is none, end with 78 and the fix', async () => {
  const served = await start('--port', '0', '--json')
  const { port } = new URL((JSON.parse(served.stdout) as { readonly url: string }).url)
  const taken = await stage.finish(['playground', '--port', port])
  expect(taken).toMatchObject({ code: 78, stdout: '' })
  expect(taken.stderr).toContain(`--port: another process listens on 127.0.0.1:${port}`)
  expect(taken.stderr).toContain('choose another port')
  expect(taken.stderr).not.toContain('--http')
  const wrong = await stage.finish(['playground', '--port', 'http'])
  expect(wrong).toMatchObject({ code: 78, stdout: '' })
  expect(wrong.stderr).toContain("--port: 'http'")
})
