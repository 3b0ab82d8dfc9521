import { GetObjectCommand, NoSuchKey, PutObjectCommand, S3ServiceException } from '@aws-sdk/client-s3'
import type { S3Client } from '@aws-sdk/client-s3'
import type { FaultyLink } from '../../support/faulty-link.ts'
import type { Texts } from './texts.ts'

interface SendOptions {
  readonly abortSignal: AbortSignal
}

/** The part of S3 that examples/custom-backend/s3.ts uses. If an answer is lost, the connection breaks. */
export function fakeS3(texts: Texts, link: FaultyLink): S3Client {
  const answer = <T>(apply: () => T, signal: AbortSignal): Promise<T> =>
    new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { once: true })
      link.request(apply, resolve, () => reject(new Error('socket hang up')))
    })
  const client = {
    send: async (command: unknown, { abortSignal }: SendOptions) => {
      if (command instanceof GetObjectCommand) {
        const found = await answer(() => texts.get(command.input.Key ?? ''), abortSignal)
        if (found === undefined)
          throw new NoSuchKey({ message: 'no such key', $metadata: { httpStatusCode: 404 } })
        return { Body: { transformToString: () => Promise.resolve(found.text) }, ETag: found.version }
      }
      if (!(command instanceof PutObjectCommand)) throw new Error('a command that the example does not use')
      const { Key = '', Body, IfMatch, IfNoneMatch } = command.input
      const stored = await answer(
        () =>
          texts.put(Key, Body as string, (present) =>
            IfNoneMatch === '*'
              ? present === undefined
              : present !== undefined && present.version === IfMatch,
          ),
        abortSignal,
      )
      if (stored !== undefined) return { ETag: stored.version }
      throw new S3ServiceException({
        name: 'PreconditionFailed',
        $fault: 'client',
        message: 'At least one of the pre-conditions you specified did not hold',
        $metadata: { httpStatusCode: 412 },
      })
    },
  }
  return client as unknown as S3Client
}
