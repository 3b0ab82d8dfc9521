import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect } from 'vitest'

const program = fileURLToPath(new URL('fixtures/closing-client.mjs', import.meta.url))

/**
 * An application closes its client, either some time before its elections and jobs or together with them. The client
 * must stay closed, and the process must neither spin nor be kept alive.
 */
export async function playClosedClients(url: string, clients: readonly string[]): Promise<void> {
  const limit = { timeout: 60_000, killSignal: 'SIGKILL' } as const
  const play = async (client: string, moment: string): Promise<void> => {
    const { stdout } = await promisify(execFile)(process.execPath, [program, client, url, moment], limit)
    expect.soft(stdout, `${client}, ${moment}`).toBe('closed\n')
  }
  await Promise.all(clients.flatMap((client) => [play(client, 'early'), play(client, 'together')]))
}
