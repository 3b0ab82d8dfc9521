import { expect, it } from 'vitest'
import { beatObserver, createObserver, heardFrom, observe, type ObserverEffect } from './observer.ts'
import type { PaxosReply } from './types.ts'

const instance = 'e:billing'
const tie = { life: 1, tie: 1 }
const owner = { id: 'x', token: 7, metadata: {}, revision: 0 }

function watching() {
  const observer = createObserver({ acceptors: ['a', 'b', 'c'], leaseMs: 1_000, contactMs: 500 }, 0)
  observe(observer, instance)
  beatObserver(observer, 0)
  return (from: string, reply: PaxosReply, now: number): readonly ObserverEffect[] =>
    heardFrom(observer, from, reply, now)
}

const acknowledged = (told: number): PaxosReply => ({
  type: 'keepalive-ack',
  sequence: 1,
  told,
  ...tie,
})
const state: PaxosReply = { type: 'state', instance, version: 1, owner, unsure: false, ...tie }
const asksAgain = [{ type: 'send', to: 'a', request: { type: 'watch', instance } }]

it('asks an acceptor again if no answer came', () => {
  const hears = watching()
  expect(hears('a', acknowledged(0), 10)).toEqual(asksAgain)
  expect(hears('a', acknowledged(0), 110)).toEqual(asksAgain)
  hears('a', state, 120)
  expect(hears('a', acknowledged(1), 210)).toEqual([])
})

it('reports what a majority says', () => {
  const hears = watching()
  expect(hears('a', state, 10)).toEqual([])
  expect(hears('b', state, 20)).toEqual([{ type: 'observed', instance, state: { is: 'led', owner } }])
})

it('accepts a lower start number of an acceptor after the higher one has become silent', () => {
  const hears = watching()
  for (const from of ['a', 'b'])
    hears(from, { type: 'keepalive-ack', sequence: 1, told: 0, life: 1000, tie: 1 }, 10)
  expect([hears('a', state, 20), hears('b', state, 20)]).toEqual([[], []])
  hears('a', state, 600)
  expect(hears('b', state, 600)).toEqual([{ type: 'observed', instance, state: { is: 'led', owner } }])
})

it('does not stay at vacant while a silent acceptor would decide', () => {
  const hears = watching()
  const vacant: PaxosReply = { ...state, owner: null }
  hears('a', vacant, 0)
  expect(hears('b', vacant, 0)).toMatchObject([{ state: { is: 'vacant' } }])
  const split = (now: number) => [...hears('b', state, now), ...hears('a', vacant, now)]
  expect([100, 500, 900].flatMap(split)).toEqual([])
  expect(split(1300)).toMatchObject([{ state: { is: 'unknown', isSplit: true } }])
  expect(hears('c', state, 1400)).toMatchObject([{ state: { is: 'led' } }])
})
