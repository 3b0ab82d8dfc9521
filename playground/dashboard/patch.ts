/**
 * Makes `old` look like `fresh`, and keeps the nodes that are still right. Replacing them every second would close the
 * tooltip under the pointer.
 */
export function patch(old: Node, fresh: Node): void {
  if (old.isEqualNode(fresh)) return
  if (!(old instanceof Element && fresh instanceof Element) || old.tagName !== fresh.tagName) {
    old.parentNode?.replaceChild(fresh, old)
    return
  }
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name)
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
