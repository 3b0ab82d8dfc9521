import { describe, expect, it } from 'vitest'
import { KnownLease } from './known-lease.ts'
import { ANNOTATION } from './leadership-annotation.ts'
import { annotatedWith, lockFormats, type KubernetesObject } from './lock-format.ts'

const make = () => new KnownLease({ format: lockFormats.lease, tokenBase: 0n, leaseMs: 15_000 })

const led = (version: number, holder: string, transitions = 1, renewals = 0): KubernetesObject => ({
  metadata: { uid: 'u1', resourceVersion: String(version), labels: { renewals } },
  spec: {
    holderIdentity: holder,
    leaseDurationSeconds: 15,
    acquireTime: `2026-11-23T08:00:0${transitions}.000000Z`,
    leaseTransitions: transitions,
  },
})

describe('the known state of a Lease', () => {
  it('does not go back if an answer arrives after a newer event', () => {
    const known = make()
    known.answered(led(5, 'a'), known.updateCount)
    const countAtSend = known.updateCount
    expect(known.pushed(led(7, 'b', 2), 'changed')).toMatchObject({ version: '7', record: { holder: 'b' } })
    expect(known.answered(led(6, 'a'), countAtSend)).toMatchObject({ version: '7', record: { holder: 'b' } })
    expect(known.answered(null, countAtSend)).toMatchObject({ version: '7' })
  })

  it('does not go back if the answers to two reads arrive in the wrong order', () => {
    const known = make()
    const countAtSend = known.updateCount
    known.answered(led(7, 'b', 2), countAtSend)
    expect(known.answered(led(6, 'a'), countAtSend)).toMatchObject({ version: '7' })
  })

  it('goes back if a later request gets an older state, as after a restore', () => {
    const known = make()
    known.pushed(led(1000, 'a'), 'changed')
    expect(known.answered(led(500, 'b', 2), known.updateCount)).toMatchObject({ version: '500' })
    expect(known.pushed(led(501, 'b', 2), 'changed')).toMatchObject({ version: '501' })
  })

  it('ignores events that are older than our own write or a deletion', () => {
    const known = make()
    known.wrote(led(7, 'a'), null)
    expect(known.pushed(led(7, 'a'), 'changed')).toBeUndefined()
    expect(known.pushed(led(8, 'a'), 'deleted')).toMatchObject({ version: null, record: { holder: 'a' } })
    expect(known.pushed(led(6, 'b'), 'changed')).toBeUndefined()
    expect(known.version).toBeNull()
  })

  it('keeps the token of our win if the watch reports a later change before our write is answered', () => {
    const known = make()
    // An operator added a label between our write and its answer.
    known.pushed(led(11, 'a', 1, 1), 'changed')
    expect(known.wrote(led(10, 'a'), null)).toEqual({ version: '10', token: 10n })
    expect(known.seen()).toMatchObject({ version: '11', token: 10n })
  })

  it('keeps the token that it has reported, even if the leader later records a lower one', () => {
    const known = make()
    const leads = (version: number, token: string | null): KubernetesObject => {
      const object = led(version, 'b')
      const { acquireTime } = object.spec ?? {}
      const annotation = JSON.stringify({ holder: 'b', acquireTime, incarnation: 'i1', metadata: {}, token })
      return { ...object, metadata: { ...object.metadata, annotations: { [ANNOTATION]: annotation } } }
    }
    // Acquired with version 10, and labelled by an operator before the first renewal.
    expect(known.answered(leads(11, null), known.updateCount)).toMatchObject({ token: 11n })
    expect(known.pushed(leads(12, '10'), 'changed')).toMatchObject({ version: '12', token: 11n })
  })

  it('keeps the token of a successor that the watch reported before the answer to our write', () => {
    const known = make()
    known.pushed(led(11, 'b', 2), 'changed')
    known.wrote(led(10, 'a'), null)
    expect(known.seen()).toMatchObject({ version: '11', token: 11n, record: { holder: 'b' } })
  })

  it.each(['u1', 'u2'])(
    'keeps leader, token and scope if a blank object with the uid %s replaces it',
    (uid) => {
      const known = make()
      const annotations = { 'mandate.dev/scope': 's' }
      known.wrote(
        annotatedWith(
          { ...led(5, 'a'), metadata: { uid: 'u1', resourceVersion: '5', annotations } },
          'old',
          {},
        ),
        null,
      )
      const blank = { metadata: { uid, resourceVersion: '7' }, spec: {} }
      const kept = { version: '7', token: 5n, record: { holder: 'a' } }
      expect(known.pushed(blank, 'changed')).toMatchObject(kept)
      expect(known.answered(blank, known.updateCount)).toMatchObject(kept)
      expect(known.object?.metadata).toEqual({ ...blank.metadata, annotations })
      expect(make().pushed(blank, 'changed')).toMatchObject({ record: { holder: '' } })
    },
  )

  it('is vacant after a released Lease was deleted', () => {
    const known = make()
    known.answered(led(5, ''), known.updateCount)
    expect(known.pushed(led(6, ''), 'deleted')).toMatchObject({ record: null, version: null })
  })
})
