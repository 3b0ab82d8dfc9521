/**
 * `mandate drain` stops all candidates on this machine from leading until `mandate undrain`. Candidates poll for a
 * marker directory (`system/drain-folder.ts`), so this works with every backend and for processes that start later.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { MandateError } from '../../errors.ts'
import {
  closedParents,
  drainFolder,
  drainMachine,
  isMachineDrained,
  NOTICE_MS,
  stillLed,
  undrainMachine,
} from '../../system/drain-folder.ts'
import type { StillLed } from '../../system/drain-folder.ts'
import type { CommandContext } from '../config/command.ts'
import { resolveConfig, wantsJson, settingsOf } from '../config/config.ts'
import { formatDuration } from '../../input/duration.ts'
import { exitCode } from '../terminal/exit-codes.ts'
import { Interrupted, interruption } from '../terminal/interruption.ts'
import { printResult } from '../json/print-result.ts'
import { print, printNotice } from '../terminal/streams.ts'
import { drainSettings } from '../operator/settings.ts'

const PAUSE_MS = 100

export async function drain(context: CommandContext): Promise<number> {
  using stop = interruption()
  return await drainUnless(stop.signal, context)
}

async function drainUnless(signal: AbortSignal, context: CommandContext): Promise<number> {
  const folder = folderOf(context)
  const waitMs = await waitOf(context)
  withRights(folder, () => drainMachine(folder))
  const closed = closedParents(folder)
  if (closed.length > 0)
    printNotice(
      `candidates of other users may keep leading, because they cannot enter ${closed.join(', ')}: chmod o+x`,
    )
  const left = await untilNothingLeads(folder, waitMs, signal)
  if (left instanceof Interrupted) {
    printNotice(`${left.message}: this machine stays drained until \`mandate undrain\``)
    return left.exitCode
  }
  if (left === 'undrained') {
    printNotice('`mandate undrain` was called meanwhile: the candidates of this machine may lead again')
    return exitCode.notElected
  }
  const elections = left.flatMap((process) => process.elections)
  if (wantsJson(context))
    printResult('drain', {
      at: Date.now(),
      folder,
      outcome: left.length === 0 ? 'done' : 'late',
      left,
    })
  if (left.length > 0) {
    const where = left.map(({ pid, host }) => `process ${pid} on ${host}`).join(', ')
    printNotice(
      `after ${formatDuration(waitMs)} this machine still leads ${elections.join(', ') || 'something'} (${where})`,
    )
    return exitCode.notElected
  }
  if (!wantsJson(context)) print('drained: nothing on this machine leads until `mandate undrain`')
  return exitCode.done
}

export async function undrain(context: CommandContext): Promise<number> {
  const folder = folderOf(context)
  const wasDrained = withRights(folder, () => undrainMachine(folder))
  if (wantsJson(context)) printResult('undrain', { at: Date.now(), folder, wasDrained })
  else
    print(
      wasDrained ? 'undrained: candidates of this machine may lead again' : 'this machine was not drained',
    )
  return exitCode.done
}

function folderOf(context: CommandContext): string {
  const { folder } = settingsOf({ folder: drainSettings.drainFolder }, context)
  return drainFolder({ MANDATE_DRAIN_FOLDER: folder })
}

async function waitOf(context: CommandContext): Promise<number> {
  // Like every command with `--config`, this one refuses a broken configuration.
  await resolveConfig(context)
  return settingsOf(drainSettings, context).wait
}

const otherFolder = 'set MANDATE_DRAIN_FOLDER to another folder, for this command and for every candidate'
const asRoot = `run this as root, or ${otherFolder}`
const fixes: Readonly<Record<string, string>> = {
  EACCES: asRoot,
  EPERM: asRoot,
  ENOTEMPTY:
    'it contains files that do not belong to `mandate drain`: move them, or pass the folder that it created',
}

/** @throws INVALID_OPTIONS */
function withRights<T>(folder: string, action: () => T): T {
  try {
    return action()
  } catch (cause) {
    const fix = fixes[(cause as NodeJS.ErrnoException).code ?? ''] ?? otherFolder
    const message = `the folder ${folder} cannot be changed: ${fix}`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'drain-folder', value: folder }, { cause })
  }
}

/** Waits until nothing leads. Returns the leaderships that remain at the time limit, or what interrupted the wait. */
async function untilNothingLeads(
  folder: string,
  waitMs: number,
  signal: AbortSignal,
): Promise<readonly StillLed[] | Interrupted | 'undrained'> {
  const startMs = performance.now()
  let left: readonly StillLed[] = []
  for (;;) {
    if (!isMachineDrained(folder)) return 'undrained'
    left = stillLed(folder, left)
    const passedMs = performance.now() - startMs
    // A process that has not noticed the drain yet may still lead, so wait for at least `NOTICE_MS`.
    if (left.length === 0 && passedMs > NOTICE_MS) return left
    if (left.length > 0 && passedMs > waitMs) return left
    await pause(PAUSE_MS)
    if (signal.aborted) return signal.reason as Interrupted
  }
}
