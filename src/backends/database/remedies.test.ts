import { expect, it } from 'vitest'
import { redact, redactedMessage } from '../../redaction/redact.ts'
import { MYSQL } from '../mysql/error-codes.ts'
import { remedyFor as mysqlRemedy } from '../mysql/statements.ts'
import { POSTGRES } from '../postgres/error-codes.ts'
import { TableLocation } from '../postgres/location.ts'
import { remedyFor as postgresRemedy } from '../postgres/schema.ts'
import { sqlFailure } from './sql-failure.ts'

it.each([
  ['42501', POSTGRES, postgresRemedy(new TableLocation('pr-123.mandate')), { role: 'app' }],
  ['ER_TABLEACCESS_DENIED_ERROR', MYSQL, mysqlRemedy('ops.mandate'), { account: 'app@10.0.0.1' }],
])('the SQL that is offered after %s survives redaction', (code, server, remedy, user) => {
  const refusal = Object.assign(new Error('permission denied'), { code })
  const error = sqlFailure(refusal, server, remedy.statements(user, refusal)) as Error
  expect(error.message).toContain("'new'")
  expect(redactedMessage(error)).toBe(error.message)
  expect(redact(`${error.message}; caused by: insert into users values ('ann')`)).not.toContain('ann')
})
