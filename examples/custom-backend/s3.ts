import { GetObjectCommand, NoSuchKey, PutObjectCommand, S3ServiceException } from '@aws-sdk/client-s3'
import type { S3Client } from '@aws-sdk/client-s3'
import { defineRecordStore } from 'mandate'
import type { Backend, RecordStore, RecordStoreOptions } from 'mandate'

export function s3(client: S3Client, Bucket: string, options?: RecordStoreOptions): Backend {
  const store: RecordStore = {
    scope: `s3:${Bucket}`,
    async read(name, { signal }) {
      try {
        const get = new GetObjectCommand({ Bucket, Key: `elections/${name}` })
        const { Body, ETag } = await client.send(get, { abortSignal: signal })
        return { text: await Body!.transformToString(), version: ETag! }
      } catch (error) {
        if (error instanceof NoSuchKey) return null
        throw error
      }
    },
    async write(name, text, expected, { signal }) {
      const condition = expected === null ? { IfNoneMatch: '*' } : { IfMatch: expected }
      const put = new PutObjectCommand({ Bucket, Key: `elections/${name}`, Body: text, ...condition })
      try {
        const { ETag } = await client.send(put, { abortSignal: signal })
        return ETag!
      } catch (error) {
        // Changed; changing right now; deleted.
        const refusals: (number | undefined)[] = [412, 409, 404]
        if (error instanceof S3ServiceException && refusals.includes(error.$metadata.httpStatusCode))
          return null
        throw error
      }
    },
  }
  return defineRecordStore(store, options)
}
