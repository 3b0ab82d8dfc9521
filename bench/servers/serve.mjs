// Runs a server from where `npm run servers` put it.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { findServer } from '../../scripts/servers.mjs'
import { until } from '../harness/processes.mjs'
import { NotInstalled } from '../harness/section.mjs'

export function installed(name) {
  const found = findServer(name)
  if (found === undefined) throw new NotInstalled(name)
  return found
}

export const flags = (values) => Object.entries(values).map(([name, value]) => `--${name}=${value}`)

/** Resolves with a function that stops the server, as soon as `isReady` resolves with true. */
export async function serve(program, args, { isReady, stopWith = 'SIGKILL', env, ...options }) {
  const child = spawn(program, args, { ...options, stdio: 'ignore', env: { ...process.env, ...env } })
  const exited = once(child, 'exit')
  const close = async () => {
    child.kill(stopWith)
    await exited
  }
  try {
    await until(() => isReady().catch(() => false), `${program} to start`, 60_000)
  } catch (error) {
    await close()
    throw error
  }
  return close
}

export async function answerTo(request, port) {
  const socket = connect(port, '127.0.0.1')
  socket.write(request)
  const answered = once(socket, 'data', { signal: AbortSignal.timeout(1000) })
  return String(await answered.finally(() => socket.destroy()))
}
