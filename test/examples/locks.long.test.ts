import { expect, it } from 'vitest'
import { startReplicas } from './replicas.ts'

it('no invoice number is used twice, also when a process is killed', async () => {
  const replicas = startReplicas('locks/main.js', 3)
  const first = await replicas.printed(/writes invoice/)
  first.process.kill('SIGKILL')
  const fewest = (): number =>
    Math.min(...replicas.all.flatMap((each) => (each === first ? [] : each.lines().length)))
  await expect.poll(fewest, { timeout: 60_000 }).toBeGreaterThan(2)
  await replicas.stop()
  const invoices = replicas.lines().filter((line) => line.startsWith('writes invoice'))
  expect(invoices).toEqual([...new Set(invoices)])
})
