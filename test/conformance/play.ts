/** Registers the conformance suite in our own test run, in which a skipped test counts as a failure. */
import { describe, expect, it } from 'vitest'
import type { Guarantee } from '../../src/index.ts'
import { backendConformance, type ConformanceSetup } from '../../src/testing/conformance.ts'

/** Cases that the backend's capabilities exclude need no further reason. */
const toldByFacts = /^(it supports|it does not support|its (order|transfer) is) /

/** Our backends declare every case that they leave out. */
export const refuseSkip = { skip: (reason: string) => expect.fail(`the case checked nothing: ${reason}`) }

/**
 * Registers the cases that apply. A test of its own checks the reasons of all others against `leftOut`, so that no
 * further case can be left out unnoticed.
 */
export function playConformance(setup: ConformanceSetup<Guarantee>, leftOut: readonly string[]): void {
  const cases = backendConformance(setup)
  describe(`${setup.name} conforms`, () => {
    for (const each of cases)
      if (each.skipped === undefined) it(`${each.theme}: ${each.name}`, () => each.run(refuseSkip))
    it('leaves out only the declared cases', () => {
      const reasons = cases.flatMap(({ skipped }) => (skipped === undefined ? [] : [skipped]))
      const declared = new Set(reasons.filter((reason) => !toldByFacts.test(reason)))
      expect([...declared].toSorted()).toEqual([...leftOut].toSorted())
    })
  })
}
