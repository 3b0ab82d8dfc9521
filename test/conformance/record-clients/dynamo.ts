import { ConditionalCheckFailedException, GetItemCommand, PutItemCommand } from '@aws-sdk/client-dynamodb'
import type { DynamoDBClient } from '@aws-sdk/client-dynamodb'
import type { Clock } from '../../../src/seams/clock.ts'
import type { FaultyLink } from '../../support/faulty-link.ts'
import { send } from './texts.ts'
import type { Texts } from './texts.ts'

/** How long the client waits for an answer before it repeats the request, in ms. */
const AGAIN_MS = 50

interface SendOptions {
  readonly abortSignal: AbortSignal
}

/**
 * The part of DynamoDB that the example in docs/backends/any-store.md uses. Like the SDK, it repeats a request whose answer was
 * lost. So the condition of a write can fail because of that same write.
 */
export function fakeDynamo(texts: Texts, link: FaultyLink, clock: Clock): DynamoDBClient {
  const answer = <T>(apply: () => T, signal: AbortSignal): Promise<T> =>
    new Promise((resolve, reject) => {
      const repeats = [1, 2].map((time) =>
        clock.setTimer(time * AGAIN_MS, () => link.request(apply, resolve)),
      )
      send(link, apply, signal)
        .then(resolve, reject)
        .finally(() => repeats.forEach((repeat) => repeat.cancel()))
    })
  const client = {
    send: async (command: unknown, { abortSignal }: SendOptions) => {
      if (command instanceof GetItemCommand) {
        const text = await answer(
          () => texts.get(command.input.Key?.['election']?.S ?? '')?.text,
          abortSignal,
        )
        return text === undefined ? {} : { Item: { leadership: { S: text } } }
      }
      if (!(command instanceof PutItemCommand)) throw new Error('a command that the example does not use')
      const { Item, ConditionExpression: condition = '', ExpressionAttributeValues: values } = command.input
      const stored = await answer(
        () =>
          texts.put(Item?.['election']?.S ?? '', Item?.['leadership']?.S ?? '', (present) => {
            if (condition === 'attribute_not_exists(election)') return present === undefined
            return condition === 'leadership = :expected' && present?.text === values?.[':expected']?.S
          }),
        abortSignal,
      )
      if (stored !== undefined) return {}
      throw new ConditionalCheckFailedException({ message: 'The conditional request failed', $metadata: {} })
    },
  }
  return client as unknown as DynamoDBClient
}
