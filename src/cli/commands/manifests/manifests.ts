/** `mandate manifests NAME`: prints the Kubernetes objects for an election, as YAML for `kubectl apply -f -`. */
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { version } from '../../../version.ts'
import { MandateError } from '../../../errors.ts'
import type { CommandContext } from '../../config/command.ts'
import { wantsJson, settingsOf } from '../../config/config.ts'
import { holdsControl } from '../../../input/control-characters.ts'
import { jsonIn } from '../../../clients/foreign-data.ts'
import { makeFolders } from '../../../system/files/make-folders.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { flagKey, variableOf } from '../../config/variables.ts'
import { printResult } from '../../json/print-result.ts'
import { print, printError } from '../../terminal/streams.ts'
import { kustomizationFor, objectsFor } from './documents.ts'
import type { ManifestFile } from './documents.ts'
import { checkedImage, checkedName, checkedNamespace, checkedStoredName } from './plan.ts'
import type { ManifestPlan, Shape } from './plan.ts'
import { manifestSettings } from './settings.ts'
import type { ValuesOf } from '../../config/read-settings.ts'
import { invalidOption } from '../../../input/invalid-option.ts'

type Values = ValuesOf<typeof manifestSettings>

/** These flags are often filled from a shell variable, which may be unset. */
const DEFAULT_IF_EMPTY = [
  'image',
  'mandate-image',
  'namespace',
  'command',
  'replicas',
  'preset',
  'health-url',
]

const SIDECAR_ONLY = ['mandate-image', 'health-url']

export async function manifests(context: CommandContext): Promise<number> {
  const plan = planOf(context)
  if (plan.shape === 'sidecar' && context.flags['command'] !== undefined)
    printError('mandate: --command has no effect with --sidecar: the image starts its own command')
  else if (isForShell(plan.command))
    printError(
      `mandate: --command is split at spaces, and started without a shell: if it is a shell command, write "sh -c '…'"`,
    )
  for (const flag of DEFAULT_IF_EMPTY)
    if (context.flags[flagKey(flag)] === '') printError(`mandate: --${flag} is empty, so its default is used`)
  for (const flag of SIDECAR_ONLY)
    if (plan.shape !== 'sidecar' && context.flags[flagKey(flag)] !== undefined)
      printError(`mandate: --${flag} has no effect without --sidecar`)
  const objects = objectsFor(plan)
  const { out } = valuesOf(context)
  if (out !== undefined) {
    const files = [...objects, kustomizationFor(plan)]
    const folder = resolve(context.cwd, out)
    await writeAll(folder, files)
    if (wantsJson(context)) printResult('manifests', { folder, files: files.map(({ file }) => file) })
    else printError(`mandate: wrote ${files.length} files; apply them with: kubectl apply -k ${folder}`)
  } else if (wantsJson(context)) printResult('manifests', { folder: null, files: objects })
  else
    print(
      objects
        .map(({ text }) => text)
        .join('---\n')
        .trimEnd(),
    )
  return exitCode.done
}

/** @throws INVALID_NAME, INVALID_OPTIONS */
export function planOf(context: CommandContext): ManifestPlan {
  const name = checkedName(context.operands[0] ?? '')
  const values = valuesOf(context)
  const {
    namespace,
    image,
    mandateImage,
    command,
    library: _library,
    sidecar: _sidecar,
    out: _out,
    ...others
  } = values
  return {
    ...others,
    name,
    namespace: checkedNamespace(namespace),
    shape: shapeOf(values, context.flags),
    jobs: namesIn(values.jobs),
    loops: namesIn(values.loops).map((loop) => checkedStoredName(name, 'loop', loop)),
    spreads: namesIn(values.spreads).map((spread) => checkedStoredName(name, 'spread', spread)),
    image: checkedImage('image', image ?? `${name}:latest`),
    mandateImage: checkedImage('mandate-image', mandateImage ?? `mandate:${version}`),
    command: commandOf(command),
  }
}

function namesIn(list: string): readonly string[] {
  return list
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
}

/** @throws INVALID_OPTIONS for a flag that has no meaning in the chosen shape */
function shapeOf(values: Values, flags: CommandContext['flags']): Shape {
  const firstGiven = (...names: readonly string[]) => names.find((name) => Reflect.get(values, flagKey(name)))
  const list = (['jobs', 'loops', 'spreads'] as const).find((name) => namesIn(values[name]).length > 0)
  const ofApplication = list ?? firstGiven('locks')
  if (ofApplication !== undefined) {
    const conflict = firstGiven('library', 'sidecar', 'probes', 'service')
    if (conflict === undefined) return 'application'
    const message = `--${conflict} cannot be used with --${ofApplication}, because an application has no single leader`
    throw new MandateError('INVALID_OPTIONS', message, { option: `--${ofApplication}` })
  }
  if (!values.library) return values.sidecar ? 'sidecar' : 'run'
  // The sidecar's variables may be exported for other commands, so only its flags are refused.
  const conflict = firstGiven('sidecar', 'probes') ?? SIDECAR_ONLY.find((name) => flags[flagKey(name)])
  if (conflict === undefined) return 'library'
  const message = `--${conflict} cannot be used with --library, because those pods run only your program`
  throw new MandateError('INVALID_OPTIONS', message, { option: `--${conflict}` })
}

function valuesOf(context: CommandContext): Values {
  const flags = { ...context.flags }
  const env = { ...context.env }
  for (const flag of DEFAULT_IF_EMPTY.filter((each) => flags[flagKey(each)] === '')) {
    flags[flagKey(flag)] = undefined
    env[variableOf(flag)] = undefined
  }
  return settingsOf(manifestSettings, { flags, env })
}

/** Splits a command into words. Quotes group words as in a shell, and a JSON array is read as in a Dockerfile. */
function commandOf(text: string): readonly string[] {
  const list = jsonIn(text)
  const isWord = (word: unknown): word is string => typeof word === 'string' && !holdsControl(word)
  if (Array.isArray(list) && list.length > 0 && list.every(isWord)) return list
  const quotes = /"([^"]*)"|'([^']*)'/g
  const words = text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []
  // A shell would treat this backslash as an escape, but this parser would not.
  if (/\\["' $]/.test(text.replace(quotes, (quoted) => (/^".*\\["$]/.test(quoted) ? quoted : '"'))))
    throw invalidOption('--command', text, `'a "b"' or "a b", because a backslash escapes nothing here`)
  // Control characters cannot be written in a single-quoted YAML string.
  if (words.length === 0 || holdsControl(text) || /["']/.test(text.replace(quotes, ''))) {
    throw invalidOption('--command', text, 'the program and its arguments, such as: node main.js')
  }
  return words.map((word) =>
    word.replace(quotes, (_, double?: string, single?: string) => double ?? single ?? ''),
  )
}

/**
 * Whether the command uses shell syntax, or looks like an invalid JSON array. Words that contain spaces are skipped,
 * because they were quoted and may be a script.
 */
export function isForShell(words: readonly string[]): boolean {
  const unquoted = words.filter((word, index) => !word.includes(' ') && words[index - 1] !== '-c')
  return (
    /^(\w+=|\[)/.test(words[0] ?? '') ||
    unquoted.some((word) => /^([&|]$|\d?[<>])|&&|\|\||;$|\$\{?\w/.test(word))
  )
}

async function writeAll(folder: string, files: readonly ManifestFile[]): Promise<void> {
  try {
    makeFolders(folder)
    for (const { file, text } of files) await replace(join(folder, file), text)
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    const message = `--out: cannot write to '${folder}': ${reason}`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'out', value: folder }, { cause })
  }
}

/** Keeps a backup if the file exists with other content, because the user may have written it. */
async function replace(path: string, text: string): Promise<void> {
  const before = await readFile(path).catch(() => undefined)
  if (before !== undefined && !before.equals(Buffer.from(text))) {
    let kept = `${path}.old`
    for (let number = 2; existsSync(kept); number++) kept = `${path}.old${number}`
    await writeFile(kept, before)
    printError(`mandate: replaced ${path}, and kept its content as ${kept}`)
  }
  await writeFile(path, text)
}
