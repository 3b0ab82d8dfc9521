/** How the CLI reads backends from URLs and files, for tests. Relative paths start at `/base`. */
import { describeObject, describeUrl } from '../../src/url/kinds.ts'
import type { BackendDescription } from '../../src/url/description.ts'

/** @throws Error with every problem of the URL */
export function parse(url: string): BackendDescription {
  const problems: string[] = []
  const description = describeUrl(url, '/base', problems)
  if (description === undefined || problems.length > 0) throw new Error(problems.join('\n'))
  return description
}

/** The error for a URL that must be refused. */
export function problemsOf(url: string): string {
  try {
    parse(url)
  } catch (error) {
    return String(error)
  }
  throw new Error('it was accepted')
}

export function fromObject(value: unknown): {
  readonly description: unknown
  readonly problems: readonly string[]
} {
  const problems: string[] = []
  return { description: describeObject(value, '/base', problems), problems }
}
