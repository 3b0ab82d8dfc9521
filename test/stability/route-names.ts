/** The HTTP paths of a running sidecar. */
import { expect, onTestFinished } from 'vitest'
import { operatorChanges, type Operated } from '../../src/cli/http/http-changes.ts'
import { Stage } from '../cli/processes.ts'

export async function routeNames(): Promise<string[]> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const sidecar = stage.start(['serve', 'NAME', '--backend', 'memory://', '--http', '127.0.0.1:0', '--json'])
  await expect.poll(() => sidecar.stdout).toContain('\n')
  const { url } = JSON.parse(sidecar.stdout) as { url: string }
  // The answer for an unknown path lists those that may be read.
  const { error } = (await (await fetch(new URL('/unknown', url))).json()) as { error: string }
  const paths = [...error.split('there are ')[1]!.split(', '), ...operatorChanges({} as Operated).keys()]
  return paths.map((path) => `route ${path}`)
}
