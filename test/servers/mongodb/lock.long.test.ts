import { playLockCounter } from '../lock-counter.ts'

playLockCounter('mongodb', { leaseMs: 3000 })
