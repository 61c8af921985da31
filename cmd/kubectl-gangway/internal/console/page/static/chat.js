// Runs the chat. Each model has a form of its own, which morph.js remembers. The key is only in its field.
import { Answer, add } from './answer.js'
import { navigate } from './live.js'
import { following } from './scroll.js'
import { chunksOf } from './stream.js'
import { authorization } from './token.js'

/** @typedef {{messages: {role: string, content: string}[], running?: AbortController}} Conversation */

/** @type {WeakMap<HTMLFormElement, Conversation>} */
const conversations = new WeakMap()

const sampleTool = {
  type: 'function',
  function: {
    name: 'get_weather',
    description: 'Returns the current weather in a city.',
    parameters: { type: 'object', properties: { city: { type: 'string' } }, required: ['city'] },
  },
}

export function startChat() {
  document.addEventListener('submit', event => {
    event.preventDefault()
    void ask(/** @type {HTMLFormElement} */ (event.target))
  })
  document.addEventListener('keydown', event => {
    if (event.target instanceof HTMLTextAreaElement && event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
      event.preventDefault()
      event.target.form?.requestSubmit()
    }
  })
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLButtonElement) || !target.form || !['stop', 'clear'].includes(target.name)) return
    conversations.get(target.form)?.running?.abort()
    if (target.name === 'clear') {
      conversations.delete(target.form)
      for (const message of target.form.querySelectorAll('.message')) message.remove()
    }
    field(target.form, 'question').focus()
  })
  document.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLSelectElement && target.id === 'partner') void navigate(`/chat/${target.value}`)
  })
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name
 */
function field(form, name) {
  return /** @type {HTMLInputElement} */ (form.elements.namedItem(name))
}

/** @param {HTMLFormElement} form */
async function ask(form) {
  const conversation = conversations.get(form) ?? { messages: [] }
  const question = { role: 'user', content: field(form, 'question').value.trim() }
  if (conversation.running || !question.content) return
  const running = new AbortController()
  conversations.set(form, Object.assign(conversation, { running }))
  field(form, 'question').value = ''
  showRunning(form, true)

  const model = /** @type {HTMLElement} */ (form.closest('#chat')).dataset
  const thread = /** @type {HTMLElement} */ (form.querySelector('.thread'))
  add(thread, 'p', 'message question', question.content)
  const request = requestOf(form, model.name ?? '', [...conversation.messages, question])
  const waiting = 'asleep' in model ? 'The model is scaling up from zero. The Gateway buffers your message until the model is ready.' : 'Waiting for the first token'
  const answer = new Answer(thread, waiting, request.model)
  thread.scrollTop = thread.scrollHeight
  let end = {}
  try {
    const response = await send(model.url ?? '', request, running.signal)
    answer.discount(Number(response.headers.get('X-Gangway-Setup')))
    for await (const chunk of chunksOf(response)) following(thread, () => answer.take(chunk))
  } catch (error) {
    end = running.signal.aborted ? { isStopped: true } : { error: describe(error) }
    if (!running.signal.aborted) field(form, 'question').value ||= question.content // It can be sent again with the right key.
  }
  running.abort() // After an error in the stream, the engine may still be writing.
  await answer.drawn()
  following(thread, () => answer.finish(end))
  // Many templates of models refuse two questions in a row, so one without an answer is left out.
  if (answer.text) conversation.messages.push(question, { role: 'assistant', content: answer.text })
  conversation.running = undefined
  showRunning(form, false)
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name
 * @param {Conversation['messages']} messages
 */
function requestOf(form, name, messages) {
  const system = field(form, 'system').value
  return {
    model: field(form, 'model').value || name,
    messages: system ? [{ role: 'system', content: system }, ...messages] : messages,
    max_tokens: field(form, 'limit').valueAsNumber || undefined,
    tools: field(form, 'tools').checked ? [sampleTool] : undefined,
    stream: true,
    stream_options: { include_usage: true },
  }
}

/**
 * @param {string} url
 * @param {object} request
 * @param {AbortSignal} signal
 */
function send(url, request, signal) {
  const key = /** @type {HTMLInputElement | null} */ (document.querySelector('#key'))
  const secret = key?.value.trim() ?? ''
  if (/[^ -~]/.test(secret)) throw new Error('The API key contains an invalid character. Paste it again.')
  const headers = { ...authorization(), 'X-Gangway-Key': secret, 'X-Gangway-Recipient': key?.dataset.recipient ?? '' }
  return fetch(url, { method: 'POST', headers, body: JSON.stringify(request), redirect: 'error', signal })
}

/** @param {unknown} error */
function describe(error) {
  // This is how fetch reports all failures of the network.
  if (error instanceof TypeError) return 'The connection was lost before the model finished responding.'
  return error instanceof Error ? error.message : String(error)
}

/**
 * @param {HTMLFormElement} form
 * @param {boolean} isRunning
 */
function showRunning(form, isRunning) {
  if (document.activeElement instanceof HTMLButtonElement && document.activeElement.form === form) field(form, 'question').focus()
  field(form, 'send').hidden = isRunning
  field(form, 'stop').hidden = !isRunning
}
