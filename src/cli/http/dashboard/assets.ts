/** The script and the style sheet of the dashboard, which are built with the playground. */
import type { Answer } from '../http-server.ts'
import { readPageFile } from '../page-files.ts'

export const assetRoutes: ReadonlyMap<string, () => Answer> = new Map([
  ['/ui/live.js', assetRoute('dashboard.js', 'text/javascript; charset=utf-8')],
  ['/ui/style.css', assetRoute('style.css', 'text/css; charset=utf-8')],
])

function assetRoute(name: string, contentType: string): () => Answer {
  return () => ({ status: 200, contentType, body: readPageFile(name) })
}
