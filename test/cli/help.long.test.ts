import { expect, it, onTestFinished } from 'vitest'
import { commands } from '../../src/cli/commands/index.ts'
import { Stage } from './processes.ts'

const names = commands.map(({ usage }) => usage.replace(/ [<[].*/, ''))

it.each(['', ...names])('mandate %s --help fits into 80 columns', async (name) => {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const { stdout } = await stage.finish(`${name} --help`.trim().split(' '))
  expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([])
  if (name === '' || stdout.includes('--backend <url>'))
    expect(/\S*:\/\//.exec(stdout)?.[0]).toBe('MANDATE_BACKEND=postgres://')
})
