import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Folder, placeOf } from './folder.ts'
import { ProcessLiveness } from './liveness.ts'

const session = '0123456789abcdef'

function sessionWithoutSocket() {
  const folder = new Folder(mkdtempSync(join(tmpdir(), 'mandate-lives-')))
  const clock = manualClock()
  const liveness = new ProcessLiveness(folder, clock, () => undefined)
  onTestFinished(() => {
    liveness.close()
    rmSync(folder.path, { recursive: true })
  })
  folder.prepare()
  folder.make(folder.at('sessions', session))
  return { folder, clock, check: () => liveness.of(session) }
}

function sessionWithWarden(agoMs: number) {
  const { folder, clock, check } = sessionWithoutSocket()
  const place = placeOf('elections', 'e')
  folder.put(folder.at('sessions', session, 'guard'), '1000')
  folder.put(folder.at('elections', 'README'), '')
  folder.take(place, session)
  folder.keep(join('sessions', session, 'guard'), clock.wallMs() - 60_000)
  folder.keep(join(place, session), clock.wallMs() - agoMs)
  return { folder, clock, check }
}

it.each([
  [500, 'ending'],
  [1500, 'gone'],
])('a session with a warden but without a socket that was renewed %i ms ago is %s', async (agoMs, state) => {
  expect(await sessionWithWarden(agoMs).check()).toBe(state)
})

it.each([
  ['remove', 'ending'],
  ['renewedAtMs', 'alive'],
] as const)(
  'a session with a warden is gone after its lease, even if %s fails once',
  async (method, state) => {
    const { folder, clock, check } = sessionWithWarden(500)
    vi.spyOn(folder, method).mockImplementationOnce(() => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    expect(await check()).toBe(state)
    await clock.advanceAsync(1000)
    expect(await check()).toBe('gone')
  },
)

describe.runIf(process.platform === 'linux')('a session is alive although', () => {
  async function listeningSession(accept: (socket: Socket) => void) {
    const { folder, clock, check } = sessionWithoutSocket()
    const path = folder.at('sessions', session, 'socket')
    const server = createServer(accept).listen({ path, backlog: 1 })
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    return { path, clock, check }
  }

  it('its backlog is full, as that of a frozen process becomes', async () => {
    const { path, check } = await listeningSession(() => undefined)
    // The server accepts none of these before the next turn of the event loop.
    const queued = Array.from({ length: 8 }, () => connect(path).on('error', () => undefined))
    onTestFinished(() => queued.forEach((socket) => socket.destroy()))
    expect(await check()).toBe('alive')
  })

  it('it hangs up without a greeting, as a process without descriptors does', async () => {
    const { clock, check } = await listeningSession((socket) => socket.destroy())
    await check()
    // The timer for the next attempt is set when the connection has closed.
    await expect.poll(() => clock.pendingTimers()).toBe(1)
    expect(await check()).toBe('alive')
  })
})
