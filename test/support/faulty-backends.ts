/**
 * Backends with one known bug each, for the test of the conformance suite. Each must fail its cases, and each case must fail
 * on one of them.
 */
import { admissionFaults } from './faulty-backends/admission-faults.ts'
import { contractFaults } from './faulty-backends/contract-faults.ts'
import { eventFaults } from './faulty-backends/event-faults.ts'
import { grantFaults } from './faulty-backends/grant-faults.ts'
import { handoverFaults } from './faulty-backends/handover-faults.ts'
import type { FaultyBackend } from './faulty-backends/inject-fault.ts'
import { observerFaults } from './faulty-backends/observer-faults.ts'
import { tokenFaults } from './faulty-backends/token-faults.ts'

export const faultyBackends: Readonly<Record<string, FaultyBackend>> = {
  ...eventFaults,
  ...tokenFaults,
  ...contractFaults,
  ...observerFaults,
  ...admissionFaults,
  ...grantFaults,
  ...handoverFaults,
}
