// Fetches the current view again and again. A stream would be quicker, but a browser has only six connections for all tabs.
import { morph } from './morph.js'
import { following } from './scroll.js'
import { authorization } from './token.js'

const interval = 700
/** A tab in the background keeps only its title current. */
const hiddenInterval = 15_000
const timeout = 10_000

let timer = 0
let running = new AbortController()
let shown = ''
let answered = new Date()

export function startUpdates() {
  addEventListener('popstate', () => void navigate(location.href, { inPlace: true, isNewView: true }))
  document.addEventListener('visibilitychange', () => void update())
  void update()
}

/**
 * Shows another view.
 * @param {string} url
 * @param {{inPlace?: boolean, isNewView?: boolean}} how inPlace adds no entry to the history.
 */
export async function navigate(url, { inPlace = false, isNewView = !inPlace } = {}) {
  history[inPlace ? 'replaceState' : 'pushState'](null, '', url)
  await update()
  if (!isNewView) return
  const filter = document.querySelector('#filter')
  if (filter instanceof HTMLInputElement) filter.value = new URLSearchParams(location.search).get('q') ?? ''
  if (inPlace) return
  scrollTo(0, 0)
  // The link or the list that had the focus may be gone.
  if (document.activeElement === document.body) document.querySelector('main')?.focus({ preventScroll: true })
}

async function update() {
  clearTimeout(timer)
  running.abort()
  running = new AbortController()
  const { signal } = running
  try {
    const response = await fetch(location.href, { headers: authorization(), signal: AbortSignal.any([signal, AbortSignal.timeout(timeout)]) })
    const text = await response.text()
    if (!response.headers.get('Content-Type')?.startsWith('text/html')) throw new Error(text)
    show(text)
    answered = new Date()
    reportLoss(false)
  } catch {
    if (signal.aborted) return // A later update has taken over.
    reportLoss(true)
  }
  timer = window.setTimeout(update, document.hidden ? hiddenInterval : interval)
}

/** @param {string} html */
function show(html) {
  if (html !== shown) {
    shown = html
    const next = new DOMParser().parseFromString(html, 'text/html')
    document.title = next.title
    following('.log .lines', () => morph(document.body, next.body))
  }
  const url = document.querySelector('main')?.dataset.url
  if (url && url !== location.pathname) history.replaceState(null, '', url)
}

/** @param {boolean} isLost */
function reportLoss(isLost) {
  const alert = /** @type {HTMLElement} */ (document.querySelector('#lost'))
  if (alert.hidden === !isLost) return
  alert.hidden = !isLost
  const since = document.createElement('strong')
  since.textContent = `Last updated at ${answered.toTimeString().slice(0, 8)}.`
  alert.replaceChildren(since, ' The console is not responding. If it stopped, restart it with kubectl gangway console.')
}
