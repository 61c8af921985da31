// Keeps the end of a conversation or a log in view.

/**
 * Keeps the end of an element in view through a change, unless the user has scrolled away from it.
 * @param {Element | string} target With a selector, the change may add or replace the element, which then shows its end.
 * @param {() => void} change
 */
export function following(target, change) {
  const find = () => (typeof target === 'string' ? document.querySelector(target) : target)
  const before = find()
  const wasAtEnd = before && before.scrollHeight - before.scrollTop - before.clientHeight < 40
  change()
  const after = find()
  if (after && (wasAtEnd || after !== before)) after.scrollTop = after.scrollHeight
}
