// Draws the messages of the chat. Whatever a model says is added as text or as Markdown, never as markup.
import { Markdown } from './markdown.js'

/**
 * Adds an element to a parent.
 * @param {Element} parent
 * @param {string} tag
 * @param {string} className
 */
export function add(parent, tag, className, text = '') {
  return parent.appendChild(Object.assign(document.createElement(tag), { className, textContent: text }))
}

/** An answer while it arrives. */
export class Answer {
  #start = performance.now()
  #firstToken = 0
  #lastToken = 0
  /** @type {import('./stream.js').Chunk['usage']} */
  #usage
  #isCutOff = false
  #asked
  #answeredBy
  /** @type {Map<number, HTMLElement>} */
  #calls = new Map()
  #element
  #reasoning
  #thoughts
  #content
  #footer

  /**
   * @param {Element} thread
   * @param {string} waiting What to say until the first token.
   * @param {string} asked The name of the model in the request.
   */
  constructor(thread, waiting, asked) {
    this.#asked = asked
    this.#answeredBy = asked
    this.#element = add(thread, 'div', 'message answer')
    this.#element.ariaBusy = 'true' // A screen reader waits for the end.
    this.#reasoning = Object.assign(add(this.#element, 'details', 'reasoning'), { hidden: true, open: true })
    add(this.#reasoning, 'summary', '', 'Reasoning')
    this.#thoughts = add(this.#reasoning, 'p', '').appendChild(new Text())
    this.#content = new Markdown(add(this.#element, 'div', 'content'), thread)
    this.#footer = add(this.#element, 'p', 'meta waiting', waiting)
  }

  get text() {
    return this.#content.text
  }

  /** Resolves when all that has arrived is shown. */
  drawn() {
    return this.#content.drawn()
  }

  /** @param {number} milliseconds A wait that other clients of the model do not have. */
  discount(milliseconds) {
    this.#start += milliseconds
  }

  /** @param {import('./stream.js').Chunk} chunk */
  take(chunk) {
    const choice = chunk.choices?.[0]
    const delta = choice?.delta ?? {}
    const thought = delta.reasoning || delta.reasoning_content || ''
    this.#usage = chunk.usage ?? this.#usage
    this.#answeredBy = chunk.answeredBy ?? this.#answeredBy
    this.#isCutOff ||= choice?.finish_reason === 'length'
    if (!thought && !delta.content && !delta.tool_calls?.length) return
    this.#lastToken = performance.now()
    this.#firstToken ||= this.#lastToken
    this.#reasoning.hidden &&= !thought
    this.#thoughts.appendData(thought)
    this.#content.append(delta.content ?? '')
    for (const call of delta.tool_calls ?? []) {
      const element = this.#callAt(call.index ?? 0)
      element.firstElementChild?.append(call.function?.name ?? '')
      element.append(call.function?.arguments ?? '')
    }
    this.#footer.className = 'meta'
    this.#footer.textContent = this.#figures().join(' · ')
  }

  /** @param {number} index */
  #callAt(index) {
    let element = this.#calls.get(index)
    if (!element) {
      element = this.#element.insertBefore(add(this.#element, 'p', 'call'), this.#footer)
      add(element, 'b', '', 'Calls ')
      this.#calls.set(index, element)
    }
    return element
  }

  /** @param {{error?: string, isStopped?: boolean}} end */
  finish({ error, isStopped }) {
    if (error) this.#element.insertBefore(add(this.#element, 'p', 'error', error), this.#footer)
    const notes = [...this.#figures(), this.#isCutOff && 'stopped at the token limit', isStopped && 'stopped']
    this.#footer.className = 'meta'
    this.#footer.textContent = notes.filter(Boolean).join(' · ')
    this.#element.ariaBusy = 'false'
  }

  #figures() {
    const figures = this.#answeredBy === this.#asked ? [] : [`served by ${this.#answeredBy}`]
    if (!this.#firstToken) return figures
    const wait = this.#firstToken - this.#start
    figures.push(`first token after ${wait < 1000 ? `${Math.round(wait)}ms` : `${(wait / 1000).toFixed(1)}s`}`)
    if (!this.#usage) return figures
    const { prompt_tokens: input, completion_tokens: output, prompt_tokens_details: details } = this.#usage
    figures.push(`${input} tokens in${details?.cached_tokens ? ` (${details.cached_tokens} cached)` : ''}`, `${output} out`)
    const seconds = (this.#lastToken - this.#firstToken) / 1000
    // Tokens that arrive in one piece say nothing of the speed.
    if (seconds > 0.1) figures.push(`${Math.round((output - 1) / seconds)} tokens/s`)
    return figures
  }
}
