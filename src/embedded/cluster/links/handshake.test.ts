import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { raft } from '../../../backends/raft.ts'
import { isMandateError } from '../../../errors.ts'
import { originalGeneration } from '../wire/generation.ts'
import { encodeFrame, FrameReader, maxHandshakeBytes, type Frame } from '../tcp/frame.ts'
import { peerHelloFrame, readAnswer, readHello, rejectOf, type PeerHello } from './handshake.ts'
import { runningClusterIn } from '../wire/refusals.ts'

const listener = { self: 'a', cluster: 'test', peers: ['a', 'b'] }
const hello: Omit<PeerHello, 'protocol'> = {
  cluster: 'test',
  from: 'b',
  to: 'a',
  lane: 'urgent',
  seen: 4,
  storageId: 'disk',
  incarnation: 3,
  run: 'r3',
  earlier: [
    { incarnation: 1, run: 'r1' },
    { incarnation: 2, run: 'r2' },
  ],
}
const plain = { protocol: 2, ...hello }

function framesOf(bytes: Buffer): Frame[] {
  const frames: Frame[] = []
  new FrameReader(maxHandshakeBytes).push(bytes, ({ type, payload }) => {
    frames.push({ type, payload: Uint8Array.from(payload) })
    return true
  })
  return frames
}

const heard = (bytes: Buffer) => readHello(framesOf(bytes)[0] as Frame, listener)
const heardAsJson = (value: unknown) => heard(encodeFrame('peer-hello', Buffer.from(JSON.stringify(value))))

/** The reason, or `undefined` if it was read. */
function refusal(value: unknown): string | undefined {
  try {
    heardAsJson(value)
    return undefined
  } catch (error) {
    if (!isMandateError(error, 'PROTOCOL_ERROR')) throw error
    return error.details.reason
  }
}

describe('the hello of a peer', () => {
  it('is read as it was written, with the starts of the directory', () => {
    expect(heard(peerHelloFrame(hello))).toEqual({ is: 'peer', hello: plain })
    expect(heard(peerHelloFrame({ ...hello, seen: null, earlier: [] }))).toMatchObject({
      hello: { seen: null, earlier: [] },
    })
  })

  it('fits its frame even if every field has its largest size', () => {
    const longest = {
      ...hello,
      cluster: 'c'.repeat(253),
      storageId: 's'.repeat(16),
      earlier: Array.from({ length: 33 }, () => ({ incarnation: 2 ** 53 - 1, run: 'f'.repeat(16) })),
    }
    const advertised = { isReady: false, proposal: null, highestToken: 2 ** 53 - 1, longestLeaseMs: 600_000 }
    const besideRelease010 = peerHelloFrame({
      ...longest,
      membership: { founding: originalGeneration, ...advertised },
    })
    expect(besideRelease010.length).toBeLessThan(4 * 1024)
    const most = Array.from({ length: 63 }, (_, index) => `${index}`.padStart(64, 'p'))
    raft({ peers: Object.fromEntries(most.map((id) => [id, `${id}:1`])) })
    const generation = {
      id: 'f'.repeat(16),
      tokenFloor: 2 ** 53 - 1,
      members: Object.fromEntries(most.map((id) => [id, 's'.repeat(16)])),
    }
    expect(
      framesOf(peerHelloFrame({ ...longest, membership: { founding: generation, ...advertised } })),
    ).toHaveLength(1)
    const greeting = readHello(framesOf(peerHelloFrame(hello))[0] as Frame, { ...listener, peers: most })
    const refusal = greeting.is === 'refused' ? rejectOf(greeting.error) : undefined
    expect(refusal?.payload.length).toBeLessThan(maxHandshakeBytes)
    expect(readAnswer(refusal as Frame)).toMatchObject({ is: 'reject', error: { code: 'NOT_A_PEER' } })
  })

  it('is refused with the name of the field if the starts are missing, too many or malformed', () => {
    const start = { incarnation: 1, run: 'r' }
    expect(refusal({ ...plain, run: undefined })).toContain('PeerHello.run')
    expect(refusal({ ...plain, run: '' })).toContain('PeerHello.run')
    expect(refusal({ ...plain, earlier: undefined })).toContain('PeerHello.earlier')
    expect(refusal({ ...plain, earlier: [start, { incarnation: 2 }] })).toContain('PeerHello.earlier[1].run')
    expect(refusal({ ...plain, earlier: [{ incarnation: -1, run: 'r' }] })).toContain(
      'earlier[0].incarnation',
    )
    expect(refusal({ ...plain, earlier: Array.from({ length: 34 }, () => start) })).toContain('at most 33')
    expect(refusal({ ...plain, seen: 'none' })).toContain('PeerHello.seen')
    expect(refusal({ ...plain, seen: undefined })).toContain('PeerHello.seen')
  })

  it('of another version is refused with the version, whatever else it contains', () => {
    expect(heardAsJson({ protocol: 1, from: 'b' })).toMatchObject({
      is: 'refused',
      error: { code: 'PROTOCOL_ERROR', message: expect.stringContaining('run the same version') },
    })
  })

  it('of another cluster is told whether one runs here, and how to join it', () => {
    const [frame] = framesOf(peerHelloFrame({ ...hello, cluster: 'billing~2f0c93ab' }))
    const answerOf = (isMember: boolean) => {
      const greeting = readHello(frame!, {
        ...listener,
        cluster: 'billing~1f0c93ab',
        isMember: () => isMember,
      })
      return greeting.is === 'refused' ? greeting.error : expect.fail('it was let in')
    }
    expect(runningClusterIn(answerOf(true))).toBeTypeOf('string')
    expect(answerOf(true).message).toContain('or ?cluster=billing~1f0c93ab in its URL')
    expect(runningClusterIn(answerOf(false))).toBeUndefined()
    expect(answerOf(false).message).not.toContain('?cluster=')
  })

  it('of an unknown id is read by a peer without data if it advertises a member, because the list may be old', () => {
    const isReadBy = (
      isMember: boolean,
      generation: typeof originalGeneration | null,
      from = 'd',
    ): boolean => {
      const advertised = {
        founding: generation,
        isReady: false,
        proposal: null,
        highestToken: 0,
        longestLeaseMs: 0,
      }
      const [frame] = framesOf(peerHelloFrame({ ...hello, from, membership: advertised }))
      return readHello(frame!, { ...listener, isMember: () => isMember }).is === 'peer'
    }
    expect(isReadBy(false, originalGeneration)).toBe(true)
    expect(isReadBy(false, originalGeneration, 'a')).toBe(false)
    expect(isReadBy(false, null)).toBe(false)
    expect(isReadBy(true, originalGeneration)).toBe(false)
  })

  it.each([
    ['b', null, 'a', undefined],
    ['x', null, 'a', { id: 'x', hasData: false }],
    ['b', originalGeneration, 'a', { id: 'b', hasData: true }],
    ['x', originalGeneration, 'y', undefined],
  ])(
    'of another cluster, from %s with the founding %j to %s, names the rival %j',
    (from, generation, to, rival) => {
      const membership = {
        founding: generation,
        isReady: true,
        proposal: null,
        highestToken: 0,
        longestLeaseMs: 0,
      }
      const [frame] = framesOf(peerHelloFrame({ ...hello, from, to, cluster: 'other', membership }))
      const greeting = readHello(frame!, listener)
      expect(Reflect.get(greeting, 'rival')).toEqual(rival)
      expect(JSON.stringify(greeting).includes('each may have a leader')).toBe(rival?.hasData === true)
    },
  )

  it('of a cluster with another name is refused with both names, because the peers may be the same', () => {
    const [frame] = framesOf(peerHelloFrame({ ...hello, cluster: 'eeabc8dd14184883' }))
    const greeting = readHello(frame!, { ...listener, cluster: 'shop~1f0c93ab' })
    expect(greeting).toMatchObject({
      error: { message: expect.stringMatching(/the same `cluster`: it is 'shop' there, and none here$/) },
    })
  })

  it('is either read or refused, whatever its starts contain', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...Object.keys(plain)), fc.jsonValue(), (key, value) => {
        const reason = refusal({ ...plain, [key]: value })
        if (reason !== undefined) expect(reason).toContain(`.${key}`)
      }),
    )
  })
})
