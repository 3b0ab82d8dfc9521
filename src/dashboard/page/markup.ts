/** HTML in which every inserted text is escaped, so that names and metadata of users stay text. */

export class Markup {
  readonly text: string

  /** `text` is trusted. Use `markup` for anything else. */
  constructor(text: string) {
    this.text = text
  }
}

type Inserted = string | number | Markup | readonly Markup[]

/** A template tag. */
export function markup(parts: TemplateStringsArray, ...values: readonly Inserted[]): Markup {
  return new Markup(parts.reduce((text, part, at) => text + textOf(values[at - 1] ?? '') + part))
}

function textOf(value: Inserted): string {
  if (value instanceof Markup) return value.text
  if (typeof value === 'object') return value.map(({ text }) => text).join('')
  return String(value).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}
