/**
 * Makes `old` look like `fresh`, and keeps the nodes that are still right. Replacing them every second would close the
 * tooltip under the pointer, and end the selection of somebody who copies a text.
 */
export function patch(old: Node, fresh: Node): void {
  if (old.isEqualNode(fresh)) return
  if (old instanceof Text && fresh instanceof Text) return patchText(old, fresh.data)
  if (!(old instanceof Element && fresh instanceof Element) || old.tagName !== fresh.tagName) {
    old.parentNode?.replaceChild(fresh, old)
    return
  }
  // The reader decides whether a <details> is open.
  for (const name of old.getAttributeNames())
    if (name !== 'open' && !fresh.hasAttribute(name)) old.removeAttribute(name)
  for (const { name, value } of fresh.attributes)
    if (old.getAttribute(name) !== value) old.setAttribute(name, value)
  const [olds, freshes] = [[...old.childNodes], [...fresh.childNodes]]
  for (const [at, child] of freshes.entries()) {
    const counterpart = olds[at]
    if (counterpart === undefined) old.append(child)
    else patch(counterpart, child)
  }
  for (const extra of olds.slice(freshes.length)) extra.remove()
}

/** Replaces only what differs, such as the duration before an error, so that a selection of the rest survives. */
function patchText(old: Text, fresh: string): void {
  const shared = Math.min(old.length, fresh.length)
  let [head, tail] = [0, 0]
  while (head < shared && old.data[head] === fresh[head]) head++
  while (head + tail < shared && old.data.at(-1 - tail) === fresh.at(-1 - tail)) tail++
  old.replaceData(head, old.length - head - tail, fresh.slice(head, fresh.length - tail))
}
