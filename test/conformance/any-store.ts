/** The backends in docs/backends/any-store.md. */
import type { DynamoDBClient } from '@aws-sdk/client-dynamodb'
import type { S3Client } from '@aws-sdk/client-s3'
import type { Backend, RecordStoreOptions } from '../../src/index.ts'
import { documentedExample, exampleFile } from './documented-example.ts'

interface Examples {
  dynamo(client: DynamoDBClient, table: string, options: RecordStoreOptions): Backend
  s3(client: S3Client, bucket: string, options: RecordStoreOptions): Backend
}

export const { dynamo } = await documentedExample<Examples>('backends/any-store', '## DynamoDB')
export const { s3 } = await exampleFile<Examples>('custom-backend/s3.ts')

/** The cases that do not apply, because a record shows the leader but no waiting candidates. */
export const skip = [
  {
    case: 'a second process with the id of a connected leader is refused with DUPLICATE_ID',
    reason: 'it is refused once it saw the leader renew twice',
  },
  {
    case: 'a second process with the id of a connected candidate that waits is refused with DUPLICATE_ID',
    reason: 'nobody sees who waits',
  },
  {
    case: 'a transfer to somebody who does not stand is refused, and the leader stays',
    reason: 'nobody sees who waits',
  },
]
