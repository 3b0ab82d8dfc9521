/** `names.txt` lists what scripts, alerts and other releases may rely on, one fact on a line. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** `folder` is the checkout, or an earlier release. */
export function namesIn(folder: string): string[] {
  return readFileSync(join(folder, 'test/stability/names.txt'), 'utf8').trimEnd().split('\n')
}

export function lostNames(promised: readonly string[], present: readonly string[]): string[] {
  return [...new Set(promised).difference(new Set(present))]
}
