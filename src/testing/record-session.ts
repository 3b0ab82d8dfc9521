/** A session on a record store, as a backend opens it. */
import type { BackendEnv, Session, SessionRequest } from '../backends/backend.ts'
import type { LeaseStore } from '../backends/record-store/lease-store.ts'
import { RecordSessions } from '../backends/record-store/record-sessions.ts'
import type { RecordSessionOptions } from '../backends/record-store/record-sessions.ts'
import { sessionOver } from './session-over.ts'
import type { VersionValue } from '../lease/record.ts'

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
