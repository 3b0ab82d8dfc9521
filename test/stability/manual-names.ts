/** Compares the lines of `names.txt` with the manual. Flags need no page, because `--help` lists them from the same table. */
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { listFiles } from '../../scripts/check-text.mjs'
import { root } from '../../scripts/check/steps.mjs'

/** The text of each page, by its path in docs/. */
export type Pages = Readonly<Record<string, string>>

export function readPages(): Pages {
  const paths: string[] = listFiles(join(root, 'docs'))
  return Object.fromEntries(
    paths
      .filter((path) => path.endsWith('.md'))
      .map((path) => [path, readFileSync(join(root, 'docs', path), 'utf8')]),
  )
}

const ENVELOPE = ['schemaVersion', 'command', 'version']
/** The manual may also use these, which are experimental or belong to every command. */
const UNLISTED = ['--help', '--compat', '--election', '--election-namespace', '--ttl']

export function disagreements(lines: readonly string[], pages: Pages): string[] {
  const listed = (kind: string) =>
    lines.flatMap((line) => (line.startsWith(`${kind} `) ? line.slice(kind.length + 1) : []))
  const [cli = '', metrics = ''] = [pages['reference/cli.md'], pages['reference/metrics.md']]
  const everywhere = Object.values(pages).join('\n')
  const exitCodes = [...sectionOf(cli, 'exit-codes').matchAll(/^\| ([\d, ]+) \|/gm)].flatMap(
    ([, codes = '']) => codes.split(', '),
  )
  const telemetry = [...listed('opentelemetry'), ...listed('span')].flatMap((line) => line.split(' '))
  return [
    ...undocumented(
      'command',
      listed('command').map((name) => name.split(' ')[0]!),
      wordsIn(sectionOf(cli, 'commands')),
    ),
    ...differences('exit code', listed('exit'), exitCodes),
    ...differences(
      'exit code of',
      listed('exit-for').filter(isOfError),
      exitCodesIn(pages['reference/errors.md']),
    ),
    ...undocumented('HTTP path', listed('route'), everywhere.match(/(?<=[` ])\/[\w/]+/g) ?? []),
    ...undocumented(
      'channel or its field',
      listed('channel').flatMap((line) => line.split(' .')),
      codeIn(sectionOf(metrics, 'diagnostics-channels')),
    ),
    ...differences('metric', [...listed('metric'), ...listed('label')], metricsIn(metrics)),
    ...undocumented('OpenTelemetry name', telemetry, codeIn(everywhere)),
    ...differences('alert', listed('alert'), alertsIn(pages['operations/monitoring.md'])),
    ...undocumented(
      'field or event of the log',
      [...listed('log-field'), ...listed('log-event')].map((line) => line.split(' ')[0]!),
      codeIn(pages['operations/logs.md'] ?? ''),
    ),
    ...unknown('variable', listed('variable'), everywhere.match(/\bMANDATE_[A-Z_]*[A-Z]\b/g) ?? []),
    ...unknown(
      'flag',
      listed('flag').map((line) => line.replace(/ [<[].*/, '')),
      flagsIn(everywhere, listed('command')),
    ),
    ...jsonDisagreements(listed('json'), pages),
  ]
}

const without = (all: readonly string[], others: readonly string[]) => [
  ...new Set(all).difference(new Set(others)),
]
const undocumented = (what: string, real: readonly string[], described: readonly string[]) =>
  without(real, described).map((name) => `the manual lacks the ${what} ${name}`)
const unknown = (what: string, real: readonly string[], described: readonly string[]) =>
  without(described, real).map((name) => `the product lacks the ${what} ${name}`)
const differences = (...args: Parameters<typeof unknown>) => [...undocumented(...args), ...unknown(...args)]

const codeIn = (text: string) =>
  [...text.replaceAll('```', '').matchAll(/`([^`\n]+)`/g)].map(([, code = '']) => code)
const wordsIn = (text: string) => codeIn(text).flatMap((code) => code.split(' '))
const firstColumnOf = (text: string) => codeIn((text.match(/^\| [^|]+/gm) ?? []).join('\n'))

/** From the heading up to the next one of its level or a higher one. */
function sectionOf(page: string, anchor: string): string {
  const headings = [...page.matchAll(/^(#+) (.*)$/gm)]
  const slugOf = (title = '') =>
    title
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-')
  const own = headings.find(([, , title]) => slugOf(title) === anchor)
  if (own === undefined) return ''
  const next = headings.find((each) => each.index > own.index && each[1]!.length <= own[1]!.length)
  return page.slice(own.index, next?.index)
}

const isOfError = (line: string): boolean => /^[A-Z]/.test(line)

/** Each as in `DISK_FULL 69`. */
const exitCodesIn = (page = ''): string[] =>
  [...page.matchAll(/^### ([A-Z_]+)$[^]*?^Exit code (\d+)/gm)].map(([, error, code]) => `${error} ${code}`)

const alertsIn = (page = ''): string[] =>
  codeIn(page).filter((code) => /^Mandate(?!Error|Instrumentation|Warning)[A-Z]\w+$/.test(code))

/** `mandate_token{election}` stands for a metric and its label. */
function metricsIn(page: string): string[] {
  return firstColumnOf(page).flatMap((code) => {
    const [, name, labels] = /^(\w+_\w+)(?:\{(.*)\})?$/.exec(code) ?? []
    return name === undefined ? [] : [name, ...(labels?.split(',') ?? []).map((label) => `${name} ${label}`)]
  })
}

/** The flags in the manual's command lines, each after its command. */
function flagsIn(text: string, commands: readonly string[]): string[] {
  const lines = text.replaceAll('\\\n', '').matchAll(/\bmandate (config print|\w+)( [^\n`|&;#)]*)/g)
  return [...lines].flatMap(([, command = '', rest = '']) => {
    const flags = commands.includes(command) ? rest.split(' -- ')[0]!.match(/(?<= )--[a-z][a-z-]*/g) : null
    return without(flags ?? [], UNLISTED).map((flag) => `${command} ${flag}`)
  })
}

/** A section of the page describes the results that its heading names, together with the sections that it links to. */
function jsonDisagreements(lines: readonly string[], pages: Pages): string[] {
  const page = pages['reference/json.md'] ?? ''
  const fields = lines.map((line) => ({ result: line.split(' .')[0]!, name: line.split('.').at(-1)! }))
  const sections = page.split(/^(?=## )/m).map((text) => {
    const linked = [...text.matchAll(/\]\(([\w./-]*)#([\w-]+)\)/g)].map(([, path = '', anchor = '']) =>
      sectionOf(path === '' ? page : (pages[posix.join('reference', path)] ?? ''), anchor),
    )
    return { text, results: codeIn(text.split('\n', 1)[0]!), described: codeIn([text, ...linked].join('\n')) }
  })
  const described = sections.flatMap(({ results, described: names }) =>
    results.flatMap((result) => names.map((name) => `${name} of ${result}`)),
  )
  const invented = sections.flatMap(({ text, results }) => {
    const own = fields.filter(({ result }) => results.length === 0 || results.includes(result))
    return unknown('JSON field', [...ENVELOPE, ...own.map(({ name }) => name)], firstColumnOf(text))
  })
  return [
    ...undocumented(
      'JSON field',
      fields.map(({ result, name }) => `${name} of ${result}`),
      described,
    ),
    ...invented,
  ]
}
