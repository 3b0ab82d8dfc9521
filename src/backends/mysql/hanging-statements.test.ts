import { expect, it } from 'vitest'
import { HangingStatements } from './hanging-statements.ts'

it('refuses connections while three abandoned statements run in the server', async () => {
  const hanging = new HangingStatements()
  const running = ['1', '2', '3']
  const closed: number[] = []
  const connect = (threadId: number) =>
    hanging.admit({
      threadId,
      query: async (text: string) =>
        text === 'UPDATE' ? new Promise<never>(() => undefined) : running.map((id) => ({ id })),
      close: async () => void closed.push(threadId),
    })
  for (const threadId of [1, 2, 3]) {
    const connection = await connect(threadId)
    void connection.query('UPDATE')
    await connection.close()
  }
  await expect(connect(4)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  running.pop()
  await connect(5)
  expect(closed).toEqual([1, 2, 3, 4])
})
