// Shows a text that grows as Markdown. The console makes the HTML, in which all markup of the text is escaped.
import { morph } from './morph.js'
import { following } from './scroll.js'
import { authorization } from './token.js'

/** The whole text is formatted each time, so a quick model must not cause that for each token. */
const interval = 80
const timeout = 5000

export class Markdown {
  text = ''
  #shown = ''
  /** @type {Promise<void> | undefined} */
  #drawing
  #element
  #thread

  /**
   * @param {Element} element
   * @param {Element} thread is what scrolls.
   */
  constructor(element, thread) {
    this.#element = element
    this.#thread = thread
  }

  /** @param {string} more */
  append(more) {
    this.text = (this.text + more).trimStart()
    if (this.text !== this.#shown) this.#drawing ??= this.#draw()
  }

  /** Resolves when all of the text is shown. */
  async drawn() {
    await this.#drawing
  }

  async #draw() {
    while (this.#shown !== this.text) {
      this.#shown = this.text
      const next = await format(this.#shown)
      following(this.#thread, () => morph(this.#element, next))
      if (this.#shown !== this.text) await new Promise(resolve => setTimeout(resolve, interval))
    }
    this.#drawing = undefined
  }
}

/**
 * Returns the plain text if the console does not format it, so that an answer is never lost.
 * @param {string} text
 */
async function format(text) {
  const element = document.createElement('div')
  try {
    const response = await fetch('/markdown', { method: 'POST', headers: authorization(), body: text, signal: AbortSignal.timeout(timeout) })
    if (!response.ok) throw new Error(response.statusText)
    return Object.assign(element, { className: 'content formatted', innerHTML: await response.text() })
  } catch {
    return Object.assign(element, { className: 'content', textContent: text })
  }
}
