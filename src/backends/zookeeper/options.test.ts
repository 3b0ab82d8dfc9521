import { describe, expect, it } from 'vitest'
import { isMandateError } from '../../errors.ts'
import { zookeeperGuard } from '../../fencing/zookeeper-guard.ts'
import { zookeeper } from '../zookeeper.ts'
import { describeAcl } from '../../clients/zookeeper/refusals.ts'
import { checkZnodeName, chrootProblem } from './layout.ts'
import { readTicket, writeTicket } from './ticket.ts'

function refusal(run: () => unknown): string {
  try {
    run()
  } catch (error) {
    if (isMandateError(error)) return `${error.code}: ${error.message}`
    throw error
  }
  return 'accepted'
}

describe('the options', () => {
  it('need a list of distinct server addresses', () => {
    expect(refusal(() => zookeeper({} as never))).toMatch(/^INVALID_OPTIONS: servers is absent/)
    expect(refusal(() => zookeeper({ servers: [] }))).toMatch(/a list of 1 to 64/)
    expect(refusal(() => zookeeperGuard({ servers: ['zk1:65536'] }))).toMatch(/^INVALID_OPTIONS: servers/)
    expect(refusal(() => zookeeper({ servers: ['zk1:0'] }))).toMatch(/servers\[0\]/)
    expect(refusal(() => zookeeper({ servers: ['a:1', 'a:1'] }))).toMatch(/every server once/)
    expect(refusal(() => zookeeper({ servers: ['[::1]:2181', 'zk.example:2181', 'zk1'] }))).toBe('accepted')
  })

  it('are all checked together, and a misspelt one is refused', () => {
    const wrong = { servers: ['a:1'], chroot: 'app', dialect: 'zk', sessionMs: 0, seesionMs: 1, tokenBase: 1 }
    const message = refusal(() => zookeeper(wrong as never))
    for (const option of ['chroot', 'dialect', 'sessionMs', 'seesionMs', 'tokenBase'])
      expect(message).toContain(option)
  })

  it('never show the secret in an error', () => {
    const message = refusal(() => zookeeper({ servers: ['a:1'], auth: 'hunter2' }))
    expect(message).toMatch(/^INVALID_OPTIONS: auth/)
    expect(message).not.toContain('hunter2')
  })

  it("refuse 'creator' without credentials", () => {
    expect(refusal(() => zookeeper({ servers: ['a:1'], acl: 'creator' }))).toMatch(/acl/)
  })
})

describe('the paths', () => {
  it('accept the same chroots as ZooKeeper', () => {
    expect(['', '/app', '/a/b'].map(chrootProblem)).toEqual([undefined, undefined, undefined])
    for (const chroot of ['app', '/app/', '/', '/a//b', '/a/../b', '/a\u0001', '/\ud83d\ude00'])
      expect(chrootProblem(chroot), chroot).toBeDefined()
  })

  it('refuse names that are reserved or invalid in ZooKeeper', () => {
    for (const name of ['.', '..', '.mandate', 'zookeeper', 'job-\u{1f600}', 'x\ufff0'])
      expect(
        refusal(() => checkZnodeName(name)),
        name,
      ).toMatch(/^INVALID_NAME/)
    for (const name of ['.x', 'Grüße', 'a b', '...'])
      expect(
        refusal(() => checkZnodeName(name)),
        name,
      ).toBe('accepted')
  })

  it('show an ACL without the hash of a password', () => {
    const acl = [
      { perms: 31, scheme: 'digest', id: 'bob:hash' },
      { perms: 1, scheme: 'world', id: 'anyone' },
    ]
    expect(describeAcl(acl)).toBe('digest:bob:***:rwcda, world:anyone:r')
  })
})

describe('a ticket', () => {
  it('keeps the id and password through JSON, including the sign of the id', () => {
    for (const id of [1n, 0x100a0b0c0d0e0f10n, -2n]) {
      const identity = { id, password: Buffer.alloc(16, 9) }
      const session = JSON.parse(JSON.stringify(writeTicket(identity))) as string
      expect(readTicket({ session })).toEqual(identity)
    }
  })

  it('of another backend is refused', () => {
    expect(refusal(() => readTicket({ session: 'a~0123' }))).toMatch(/^INVALID_OPTIONS/)
  })
})

it('warns about credentials that end in a line break', async () => {
  const reported: string[] = []
  const logger = { info: () => undefined, warn: (line: string) => void reported.push(line) }
  const backend = zookeeper({
    servers: ['127.0.0.1:1'],
    auth: 'u:hunter2\n',
    connectMs: 100,
    logger,
    onBackgroundFailure: () => undefined,
  })
  await backend.start().catch(() => undefined)
  await backend.close()
  expect(reported[0]).toMatch(/^(?!.*hunter2).*has a line break or a space at one end/)
})
