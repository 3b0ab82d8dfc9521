/** The order of Semantic Versioning, in which `1.0.0-rc.2` comes before both `1.0.0-rc.10` and `1.0.0`. */
const byNumbers = new Intl.Collator('en', { numeric: true })

export function compareVersions(a: string, b: string): number {
  const [first, second] = [partsOf(a), partsOf(b)]
  return (
    byNumbers.compare(first.numbers, second.numbers) ||
    Number(first.prerelease === '') - Number(second.prerelease === '') ||
    byNumbers.compare(first.prerelease, second.prerelease)
  )
}

function partsOf(version: string): { readonly numbers: string; readonly prerelease: string } {
  const [, numbers, prerelease = ''] = /^(\d+\.\d+\.\d+)(?:-([\w.]+))?$/.exec(version) ?? []
  if (numbers === undefined) throw new Error(`'${version}' is not a version such as 1.2.0 or 1.2.0-rc.1`)
  return { numbers, prerelease }
}
