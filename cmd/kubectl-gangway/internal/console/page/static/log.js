// Lets the user choose a log. Its lines come with each update of the view.
import { navigate } from './live.js'

export function startLog() {
  document.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLSelectElement && target.closest('.log')) void navigate(location.pathname + target.value, { inPlace: true })
  })
}
