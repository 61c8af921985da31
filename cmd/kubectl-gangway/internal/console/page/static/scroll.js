// Keeps the end of a conversation or a log in view.

/**
 * Keeps the end of an element in view through a change, unless the user has scrolled away from it.
 * @param {Element} element
 * @param {() => void} change
 */
export function following(element, change) {
  const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 40
  change()
  if (isAtEnd) element.scrollTop = element.scrollHeight
}
