/**
 * These tests use the Linux kernel and virtual time. Several backends in one process compete just as separate
 * processes do. `local/portable.long.test.ts` tests what other systems use.
 */
import fs, {
  chmodSync,
  chownSync,
  statSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { ownCases } from '../../test/conformance/own-cases.ts'
import { playConformance } from '../../test/conformance/play.ts'
import { createElection } from '../election/election.ts'
import type { ConformanceSetup, ConformanceWorld } from '../testing/conformance.ts'
import { manualClock } from '../testing/manual-clock.ts'
import type { ManualClock } from '../testing/manual-clock.ts'
import { localCapabilities } from './local/driver.ts'
import { checkDisk, Folder, placeOf } from './local/folder.ts'
import { local } from './local.ts'

const noLine = 'there is no network between a process and the kernel'
const killed = 'test/integration/local.long.test.ts tests it with killed processes'
const restart = 'the kernel restarts with all processes'

const onLinux = describe.runIf(process.platform === 'linux')

onLinux('on Linux', () => {
  const setup: ConformanceSetup = {
    name: 'local',
    capabilities: localCapabilities,
    absent: {
      crash: killed,
      restartArbiter: restart,
      disconnect: noLine,
      loseNextReply: noLine,
      delayReplies: noLine,
      evidence: noLine,
    },
    leaseMs: 1000,
    create: async () => world(),
  }
  for (const { name, run } of ownCases(setup)) it(`${name}`, () => run())
  playConformance(setup, [
    `no crash here: ${killed}`,
    `no restartArbiter here: ${restart}`,
    ...['disconnect', 'loseNextReply', 'delayReplies'].map((hook) => `no ${hook} here: ${noLine}`),
  ])
})

function world(): ConformanceWorld {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))
  const sessions = join(folder, 'sessions')
  const clock = manualClock()
  const clocks: ManualClock[] = []
  return {
    candidate: async (id) => {
      const own = clock.sibling()
      clocks.push(own)
      // The lease is so long that a test fails if a notification does not arrive.
      const leaseMs = 3_600_000
      return Object.assign(local({ folder, clock: own, leaseMs }), { defaultCandidateId: id })
    },
    settle: async (condition, withinMs) => {
      const endMs = clock.trueMs() + withinMs
      await clock.advanceAsync(0)
      while (!condition()) {
        if (clock.trueMs() >= endMs) return false
        await clock.advanceAsync(10)
      }
      return true
    },
    advance: (ms) => clock.advanceAsync(ms),
    openHandles: () => [
      ...clocks.flatMap((own) => (own.pendingTimers() === 0 ? [] : [`${own.pendingTimers()} timers`])),
      ...(existsSync(sessions) ? readdirSync(sessions) : []),
    ],
    close: async () => rmSync(folder, { recursive: true }),
  }
}

onLinux('local on Linux', () => {
  let folder: string
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'mandate-local-'))))
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  it.each(['elections', '.'])('ends a leadership whose lock was removed with %s', async (part) => {
    const backend = local({ folder, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend })
    const first = await election.campaign()
    rmSync(join(folder, part), { recursive: true })
    await expect.poll(() => first.signal.aborted).toBe(true)
    expect(await first.lost).toBe('revoked')
    const second = await election.campaign()
    expect(second.token).toBeGreaterThan(first.token)
    await backend.close()
  })

  it('ends a leadership long before its renewal if a folder above is renamed', async () => {
    const backend = local({
      folder: join(folder, 'app', 'run'),
      leaseMs: 3_600_000,
      onBackgroundFailure: () => undefined,
    })
    const leadership = await createElection({ name: 'billing', backend }).campaign()
    renameSync(join(folder, 'app'), join(folder, 'old'))
    expect(await leadership.lost).toBe('revoked')
    await backend.close()
  })

  it('survives a path that cannot be read for a moment', async () => {
    const app = join(folder, 'app')
    const backend = local({
      folder: join(app, 'run'),
      leaseMs: 3_600_000,
      onBackgroundFailure: () => undefined,
    })
    const leadership = await createElection({ name: 'billing', backend }).campaign()
    renameSync(app, `${app}.old`)
    writeFileSync(app, '')
    await new Promise((resolve) => setTimeout(resolve, 600))
    rmSync(app)
    mkdirSync(join(app, 'run', 'elections'), { recursive: true })
    expect(await leadership.lost).toBe('revoked')
    await backend.close()
  })

  it('issues a ticket even if the folder was just removed', async () => {
    const backend = local({ folder, onBackgroundFailure: () => undefined })
    const { session } = await backend.share({ candidateId: 'a' }, {})
    rmSync(folder, { recursive: true })
    expect(session.ticket?.()).toEqual({ session: expect.any(String) as string })
    await backend.close()
  })

  it('issues a ticket without writing, because the disk may be full by then', async () => {
    const backend = local({ folder })
    const { session } = await backend.share({ candidateId: 'a' }, {})
    const [id = ''] = readdirSync(join(folder, 'sessions'))
    const { ino } = statSync(join(folder, 'sessions', id, 'lease'))
    session.ticket?.()
    session.ticket?.()
    expect(statSync(join(folder, 'sessions', id, 'guard')).ino).toBe(ino)
    await backend.close()
  })

  it("touches a session's lease file at each renewal, so that no temp cleaner removes it", async () => {
    const clock = manualClock()
    const backend = local({ folder, clock })
    await createElection({ name: 'billing', backend }).campaign()
    const [id = ''] = readdirSync(join(folder, 'sessions'))
    const dateOf = () => statSync(join(folder, 'sessions', id, 'lease')).mtimeMs
    const first = dateOf()
    await clock.advanceAsync(10_000)
    expect(dateOf()).not.toBe(first)
    await backend.close()
  })

  it('lets a candidate campaign again after its socket was removed', async () => {
    const backend = local({ folder, leaseMs: 1500, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend })
    const first = await election.campaign()
    // This one keeps the session open.
    await createElection({ name: 'reports', backend }).campaign()
    const [session = ''] = readdirSync(join(folder, 'sessions'))
    rmSync(join(folder, 'sessions', session, 'socket'))
    await first.lost
    expect((await election.campaign()).token).toBeGreaterThan(first.token)
    await backend.close()
  })

  it('keeps the election of a leader whose socket was removed for a lease, so that its work can stop', async () => {
    const clock = manualClock()
    const backend = local({ folder, clock, leaseMs: 3000, onBackgroundFailure: () => undefined })
    const first = await createElection({ name: 'billing', backend }).campaign()
    const files = new Folder(folder)
    const [session = ''] = files.sessions()
    rmSync(files.at('sessions', session, 'socket'))
    for (let ms = 0; ms < 3000 && first.isValid(); ms += 100) await clock.advanceAsync(100)
    expect(first.isValid()).toBe(false)
    await clock.advanceAsync(2000)
    expect(files.list(placeOf('elections', 'billing'))).toEqual([session])
    await clock.advanceAsync(1000)
    expect(files.list(placeOf('elections', 'billing'))).toEqual([])
    await backend.close()
  })

  it("does not overwrite its successor's record if it proclaims before it has noticed its loss", async () => {
    const backend = local({ folder, onBackgroundFailure: () => undefined })
    const leadership = await createElection({ name: 'billing', backend }).campaign()
    const [files, place] = [new Folder(folder), placeOf('elections', 'billing')]
    const successor = { session: 'other', id: 'b', token: `${leadership.token + 1n}`, metadata: {} }
    mkdirSync(files.at('sessions', successor.session))
    writeFileSync(files.at(`${place}.json`), JSON.stringify(successor))
    await leadership.proclaim({ address: 'a' }).catch(() => undefined)
    expect(files.read(place)).toEqual(successor)
    await backend.close()
  })

  it('creates a folder that other users cannot read, and leaves an existing one as it is', async () => {
    chmodSync(folder, 0o750)
    for (const [path, mode] of [
      [join(folder, 'new'), 0o700],
      [folder, 0o750],
    ] as const) {
      await createElection({ name: 'billing', backend: local({ folder: path }) }).lead(() => undefined)
      expect(statSync(path).mode & 0o777).toBe(mode)
    }
  })

  it('creates no folder for an observer, which still sees a later leader', async () => {
    const missing = join(folder, 'missing')
    const [observer, candidate] = [local({ folder: missing }), local({ folder: missing })]
    for await (const state of createElection({ name: 'billing', backend: observer }).observe()) {
      if (state.type === 'led') break
      if (state.type !== 'vacant') continue
      expect(readdirSync(folder)).toEqual([])
      await createElection({ name: 'billing', backend: candidate }).campaign()
    }
    await Promise.all([observer.close(), candidate.close()])
  })

  it('does not show an ended leadership again while its session wins the next one', async () => {
    const [observer, candidate] = [local({ folder }), local({ folder })]
    const seen: (bigint | string)[] = []
    const election = createElection({ name: 'billing', backend: candidate })
    const first = await election.campaign()
    const observing = (async () => {
      for await (const state of createElection({ name: 'billing', backend: observer }).observe()) {
        seen.push(state.type === 'led' ? state.leader.token : state.type)
        if (seen.length === 3) break
      }
    })()
    await expect.poll(() => seen).toEqual([first.token])
    await first.resign()
    await expect.poll(() => seen).toEqual([first.token, 'vacant'])
    // The session holds the place again, but has not written its new record yet.
    const files = new Folder(folder)
    const place = placeOf('elections', 'billing')
    const list = vi.spyOn(Folder.prototype, 'list')
    onTestFinished(() => list.mockRestore())
    const { session } = files.read(place)!
    files.prepare()
    files.take(place, session)
    await expect.poll(() => list.mock.results.some(({ value }) => value[0] === session)).toBe(true)
    const second = await election.campaign()
    await observing
    expect(seen).toEqual([first.token, 'vacant', second.token])
    await Promise.all([observer.close(), candidate.close()])
  })

  it("leaves the application's own sessions alone, and removes a dead one", async () => {
    const [dead, foreign] = ['0123456789abcdef/socket', ['alice/login', 'fedcba9876543210/login']] as const
    for (const file of [dead, ...foreign]) {
      mkdirSync(join(folder, 'sessions', file, '..'), { recursive: true })
      writeFileSync(join(folder, 'sessions', file), '')
    }
    const isKept = (file: string): boolean => existsSync(join(folder, 'sessions', file))
    const backend = local({ folder })
    await createElection({ name: 'billing', backend }).campaign()
    await expect.poll(() => isKept(dead), { timeout: 30_000 }).toBe(false)
    await backend.close()
    expect(foreign.filter(isKept)).toEqual(foreign)
  })

  it('names both leases if one candidate asks for two', async () => {
    const backend = local({ folder })
    const candidate = { id: 'a' }
    await createElection({ name: 'billing', backend, candidate, leaseMs: 60_000 }).campaign()
    const second = createElection({ name: 'reports', backend, candidate, leaseMs: 5000 }).campaign()
    await expect(second).rejects.toThrow(/leaseMs is 5000, but .* a lease of 60000 ms/)
    await backend.close()
  })

  it('issues higher tokens even if the file was lost and the clock set back', async () => {
    const clock = manualClock()
    const backend = local({ folder, clock })
    const election = createElection({ name: 'billing', backend })
    const first = await election.campaign()
    await first.resign()
    for (const name of readdirSync(join(folder, 'elections'))) rmSync(join(folder, 'elections', name))
    clock.stepWall(-3_600_000)
    expect((await election.campaign()).token).toBe(first.token + 1n)
    await backend.close()
  })

  it('issues no token while the last one cannot be read, because the clock may be behind it', () => {
    const [own, place] = [new Folder(folder), placeOf('elections', 'billing')]
    own.prepare()
    writeFileSync(own.at(`${place}.json`), JSON.stringify({ token: '5000' }))
    vi.spyOn(own, 'at').mockImplementationOnce(() => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    expect(() => own.nextToken(place, 1)).toThrow('too many open files')
    expect(own.nextToken(place, 1)).toBe(5001n)
  })

  it('leaves only files that the owner of the folder can remove', async () => {
    const isRoot = process.geteuid?.() === 0
    if (isRoot) chownSync(folder, 65_534, 65_534)
    const backend = local({ folder })
    await createElection({ name: 'billing', backend }).campaign()
    const folders = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isDirectory() || entry.name.endsWith('.json'))
      .map((entry) => statSync(join(entry.parentPath, entry.name)).uid)
    expect(new Set(folders)).toEqual(new Set([statSync(folder).uid]))
    await backend.close()
  })

  it('can be used by a root that may not change the owner of files', async () => {
    // A user who is not root gets EPERM for the same call.
    const geteuid = vi.spyOn(process as Required<NodeJS.Process>, 'geteuid').mockReturnValue(0)
    const isRoot = process.getuid?.() === 0
    chmodSync(folder, 0o777)
    if (isRoot) process.seteuid?.(65_534)
    try {
      expect(new Folder(folder).prepare()).toContain('local:')
    } finally {
      if (isRoot) process.seteuid?.(0)
      geteuid.mockRestore()
    }
  })

  it('detects a memo in which a digit was changed', () => {
    const own = new Folder(folder)
    own.prepare()
    own.writeMemo('jobs', '{"tick":3}')
    expect(own.readMemo('jobs')).toBe('{"tick":3}')
    writeFileSync(own.at('jobs.memo'), readFileSync(own.at('jobs.memo'), 'utf8').replace(':3', ':1'))
    expect(own.readMemo('jobs')).toBe('wrong checksum')
  })

  it('flushes a memo before it replaces the old one', () => {
    const own = new Folder(folder)
    own.prepare()
    own.writeMemo('jobs', 'old')
    const fsync = vi.spyOn(fs, 'fsyncSync').mockImplementationOnce(() => {
      throw new Error('the power has failed')
    })
    onTestFinished(() => fsync.mockRestore())
    expect(() => own.writeMemo('jobs', 'new')).toThrow('the power has failed')
    expect(own.readMemo('jobs')).toBe('old')
  })

  it('refuses a folder that other machines may share', () => {
    const nfs = 0x6969
    expect(() => checkDisk('/srv/shared', nfs)).toThrow(
      /other machines may share it \(file system type 0x6969/,
    )
    expect(() => new Folder('/proc/billing').prepare()).toThrow(/choose another one/)
  })

  it.each(['remove', 'renewedAtMs'] as const)('touches no file of a past election in %s()', (method) => {
    const own = new Folder(folder)
    own.prepare()
    const at = vi.spyOn(own, 'at')
    const pathsUsed = (): number => {
      at.mockClear()
      own[method]('session')
      return at.mock.calls.length
    }
    const atFirst = pathsUsed()
    for (let order = 0; order < 20; order++)
      for (const ending of ['json', 'memo'])
        writeFileSync(own.at(`${placeOf('elections', `order.${order}`)}.${ending}`), '')
    expect(pathsUsed()).toBe(atFirst)
    mkdirSync(own.at(placeOf('elections', 'still.led')))
    expect(pathsUsed()).toBe(atFirst + 1)
  })

  it('names the missing permission', () => {
    chmodSync(folder, 0o555)
    const isRoot = process.geteuid?.() === 0
    // Root may write everywhere.
    if (isRoot) process.seteuid?.(65_534)
    try {
      expect(() => new Folder(folder).prepare()).toThrow(
        /cannot be used: EACCES.* expected a folder that this user may read and write/,
      )
    } finally {
      if (isRoot) process.seteuid?.(0)
    }
  })

  it('fails to open a session on a full disk with an error that lead() retries', async () => {
    new Folder(folder).prepare()
    const make = vi.spyOn(Folder.prototype, 'make').mockImplementation((path) => {
      if (path.includes('/.')) throw new Error('ENOSPC: no space left on device')
    })
    const backend = local({ folder })
    const refused = { code: 'BACKEND_UNAVAILABLE', message: expect.stringContaining('ENOSPC') as string }
    await expect(backend.share({ candidateId: 'a' }, {})).rejects.toMatchObject(refused)
    make.mockRestore()
    await backend.close()
  })

  it('names the folder if its disk fills up after the session has opened', async () => {
    const reported: string[] = []
    const backend = local({ folder, onBackgroundFailure: ({ error }) => reported.push(String(error)) })
    await createElection({ name: 'first', backend }).campaign()
    const [session = ''] = new Folder(folder).sessions()
    const draft = join(folder, 'sessions', session, 'record')
    symlinkSync('/dev/full', draft)
    const winning = createElection({ name: 'second', backend }).campaign()
    await expect
      .poll(() => reported[0], { timeout: 30_000 })
      .toContain(`${folder} cannot be used: its disk is full`)
    rmSync(draft)
    expect((await winning).isValid()).toBe(true)
    await backend.close()
  })

  it('refuses a path that is a file', async () => {
    const file = join(folder, 'file')
    writeFileSync(file, '')
    const backend = local({ folder: file })
    await expect(backend.share({ candidateId: 'a' }, {})).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
    })
    await backend.close()
  })

  it('refuses a folder that is relative, too long or not given', () => {
    expect(() => local({ folder: 'run/billing' })).toThrow(
      /folder is 'run\/billing': expected an absolute path/,
    )
    expect(() => local({ folder: `/${'a'.repeat(73)}` })).toThrow(/at most 73 bytes/)
    expect(() => local({} as never)).toThrow(/folder is absent/)
  })

  it('does not warn of a leak if many backends share a folder', async () => {
    const warn = vi.spyOn(process, 'emitWarning')
    const backends = Array.from({ length: 12 }, () => local({ folder }))
    try {
      for (const [index, backend] of backends.entries())
        await createElection({ name: `job-${index}`, backend }).campaign()
      expect(warn).not.toHaveBeenCalled()
    } finally {
      warn.mockRestore()
      await Promise.all(backends.map((backend) => backend.close()))
    }
  })
})
