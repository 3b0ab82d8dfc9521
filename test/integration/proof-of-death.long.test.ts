/** The kernel's proof, with real processes. A process that can still run must never be reported as dead. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { withBug } from '../../simulator/mutants/mutant.ts'
import { FolderNeighbours } from '../../src/system/neighbours/machine-neighbours.ts'

const ROOT = join(import.meta.dirname, '../..')
const NOTE = { scope: 's', candidateId: 'b', leaseMs: 1000, ticket: { session: 'own' } }
const NAMESPACES = ['--pid', '--net', '--fork', '--mount-proc', '--kill-child']
const mayUnshare = spawnSync('unshare', [...NAMESPACES, 'true']).status === 0

function scene() {
  const parent = mkdtempSync(join(tmpdir(), 'mandate-'))
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }))
  const folder = join(parent, 'notes')
  const neighbours = new FolderNeighbours(() => folder)
  async function start(mode = 'plain', through: readonly string[] = []) {
    const { args } = withBug(ROOT, process.env['MANDATE_PLANTED_BUG'])
    const fixture = join(import.meta.dirname, 'fixtures/neighbour.mjs')
    const [program, ...rest] = [...through, process.execPath, ...args, fixture, folder, mode]
    const child = spawn(program, rest, { stdio: ['pipe', 'pipe', 'inherit'] })
    const exited = once(child, 'exit')
    const kill = () => (child.kill('SIGKILL'), exited)
    onTestFinished(async () => void (await kill()))
    const [line] = (await once(child.stdout, 'data')) as [Buffer]
    return { child, exited, kill, pid: Number(line) }
  }
  const dead = async (at = folder) =>
    (await new FolderNeighbours(() => at).findDead()).map(({ note }) => note.ticket.session)
  const fileOf = (extension: string) =>
    join(
      folder,
      readdirSync(folder).find((file) => file.endsWith(extension))!,
    )
  return { folder, neighbours, start, dead, fileOf }
}

describe.runIf(process.platform === 'linux')('proof of death', () => {
  it('reports a killed process to a watcher that began before it, and leaves no file behind', async () => {
    const { folder, neighbours, start } = scene()
    const reported: string[] = []
    onTestFinished(
      neighbours.watch(({ note, forget }) => {
        reported.push(note.ticket.session)
        forget()
      }),
    )
    const own = neighbours.openSlot()
    own.write(NOTE)
    await (await start()).kill()
    await expect.poll(() => reported).toEqual(['ticket'])
    own.withdraw()
    expect(readdirSync(folder)).toEqual([])
  })

  it('does not report a paused process, even when its listen queue is full', async () => {
    const { start, dead, fileOf } = scene()
    const { child, kill } = await start()
    child.kill('SIGSTOP')
    expect(await dead()).toEqual([])
    let failure: unknown
    while (failure === undefined) {
      const socket = connect(fileOf('.sock'))
      failure = await once(socket, 'connect').then(
        () => undefined,
        (error: unknown) => error,
      )
      socket.destroy()
    }
    expect(failure).toMatchObject({ code: 'EAGAIN' })
    expect(await dead()).toEqual([])
    await kill()
    expect(await dead()).toEqual(['ticket'])
  })

  it('does not report a process whose socket was deleted, and removes its note', async () => {
    const { folder, start, dead, fileOf } = scene()
    await start()
    rmSync(fileOf('.sock'))
    expect([await dead(), readdirSync(folder)]).toEqual([[], []])
  })

  it('does not believe the copy of a socket', async () => {
    const { folder, start, dead } = scene()
    await start()
    execFileSync('cp', ['-a', folder, `${folder}-copy`])
    expect([await dead(`${folder}-copy`), readdirSync(`${folder}-copy`)]).toEqual([[], []])
  })

  it('does not believe a note of another kernel, such as one on a shared disk', async () => {
    const { start, dead, fileOf } = scene()
    await (await start()).kill()
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
    writeFileSync(fileOf('.live'), readFileSync(fileOf('.live'), 'utf8').replace(boot, 'another-boot'))
    expect(await dead()).toEqual([])
  })

  it('does not report a process that has withdrawn its note', async () => {
    const { neighbours, dead } = scene()
    const slot = neighbours.openSlot()
    slot.write(NOTE)
    slot.withdraw()
    slot.write(NOTE)
    expect(await dead()).toEqual([])
  })

  it.runIf(mayUnshare)('tells life from death across pid and network namespaces (needs root)', async () => {
    const { start, dead } = scene()
    const { kill, pid } = await start('plain', ['unshare', ...NAMESPACES])
    expect([pid, await dead()]).toEqual([1, []])
    await kill()
    await expect.poll(() => dead()).toEqual(['ticket'])
  })

  it('reports a killed cluster worker while its primary lives, as under PM2', async () => {
    const { start, dead } = scene()
    const { pid } = await start('cluster')
    expect(await dead()).toEqual([])
    process.kill(pid, 'SIGKILL')
    await expect.poll(() => dead()).toEqual(['ticket'])
  })

  it('neither reads nor writes a folder that others can write to', async () => {
    const { folder, neighbours, start, dead } = scene()
    await (await start()).kill()
    chmodSync(folder, 0o777)
    const files = readdirSync(folder)
    neighbours.openSlot().write(NOTE)
    expect([await dead(), readdirSync(folder)]).toEqual([[], files])
  })

  it.runIf(process.getuid?.() === 0)('ignores the folder of another user (needs root)', async () => {
    const { folder, start, dead } = scene()
    await (await start()).kill()
    chownSync(folder, 65_534, 65_534)
    expect(await dead()).toEqual([])
  })

  it.each(['/proc/mandate', `/tmp/${'long'.repeat(30)}`])('is silent if it cannot use %s', async (folder) => {
    const neighbours = new FolderNeighbours(() => folder)
    const slot = neighbours.openSlot()
    slot.write(NOTE)
    slot.withdraw()
    expect(await neighbours.findDead()).toEqual([])
  })

  it('removes the note of a dead process that no successor came for', async () => {
    const { folder, start, dead } = scene()
    await (await start()).kill()
    expect(await dead()).toEqual(['ticket'])
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 120_000)
    onTestFinished(() => now.mockRestore())
    expect([await dead(), readdirSync(folder)]).toEqual([[], []])
  })

  it('keeps no process alive, neither as a watcher nor by being watched', async () => {
    const { neighbours, start } = scene()
    const own = neighbours.openSlot()
    own.write(NOTE)
    onTestFinished(() => own.withdraw())
    const { child, exited } = await start()
    onTestFinished(neighbours.watch(() => undefined))
    await neighbours.findDead()
    child.stdin.end()
    expect(await exited).toEqual([0, null])
  })
})
