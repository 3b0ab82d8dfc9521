/** A session on a record store, as a backend opens it. */
import type { BackendEnv, Session, SessionRequest } from '../../src/contract/backend.ts'
import type { LeaseStore } from '../../src/runtime/record-store/lease-store.ts'
import { RecordSessions } from '../../src/runtime/record-store/record-sessions.ts'
import type { RecordSessionOptions } from '../../src/runtime/record-store/record-sessions.ts'
import { sessionOver } from './driver-session.ts'
import type { VersionValue } from '../../src/lease/record.ts'

export function recordSession<V extends VersionValue>(
  store: LeaseStore<V>,
  env: BackendEnv,
  request: SessionRequest,
  options: RecordSessionOptions,
): Session {
  const sessions = new RecordSessions(store, env, options)
  const managed = { store: sessions, env, timing: options.timing }
  return sessionOver(managed, () => {
    const driver = sessions.open(request)
    return { ...driver, close: async (o) => void (await Promise.all([driver.close(o), sessions.close()])) }
  }).session
}
