import { expect, it } from 'vitest'
import { pathInOptions, schemasIn } from './survey.ts'

it.each([
  ['-c search_path=shop', ['shop']],
  ['-csearch_path=Shop,public -c statement_timeout=5s', ['shop', 'public']],
  ['--search-path=pg_catalog,shop', ['shop']],
  [String.raw`-c search_path="My\ ""Shop"",1",\ public`, ['My "Shop",1', 'public']],
  ['-c search_path=old -c SEARCH_PATH=new', ['new']],
  [`-c search_path=${'ü'.repeat(40)}`, ['ü'.repeat(31)]],
  ['-c search_path=""', []],
  ['-c app.search_path=shop endpoint=ep-1', []],
  [undefined, []],
])('the options %s ask for %j', (options, schemas) => {
  expect(schemasIn(pathInOptions(options) ?? '')).toEqual(schemas)
})
