// Reads a streamed chat completion.

/**
 * @typedef {object} Chunk
 * @property {{delta?: Delta, finish_reason?: string}[]} [choices]
 * @property {{prompt_tokens: number, completion_tokens: number, prompt_tokens_details?: {cached_tokens?: number}}} [usage]
 * @property {{message?: string} | string} [error]
 * @property {string} [answeredBy] The model that the Gateway names, for a shared alias or a model with a fallback.
 *
 * @typedef {object} Delta
 * @property {string} [content]
 * @property {string} [reasoning] vLLM's name.
 * @property {string} [reasoning_content] That of SGLang and llama.cpp.
 * @property {{index?: number, function?: {name?: string, arguments?: string}}[]} [tool_calls]
 */

/**
 * Yields the chunks of a response, and throws an Error with words for the user if it fails or breaks off.
 * @param {Response} response
 * @returns {AsyncGenerator<Chunk>}
 */
export async function* chunksOf(response) {
  if (!response.ok || !response.body) {
    const isPage = response.headers.get('Content-Type')?.startsWith('text/html')
    throw new Error(isPage ? 'The console has a new token. Open the URL that the command printed.' : await response.text())
  }
  let isFinished = false
  for await (const line of linesOf(response.body)) {
    const answeredBy = /^answered-by: (.+)/s.exec(line)?.[1]
    if (answeredBy) yield { answeredBy }
    const data = /^data: ?(.+)/s.exec(line.trimEnd())?.[1] // Without the flag, the match would end at U+2028.
    isFinished ||= data === '[DONE]' // The name of the model can still follow.
    if (!data || data === '[DONE]') continue
    /** @type {Chunk} */
    const chunk = JSON.parse(data)
    if (chunk.error) throw new Error(typeof chunk.error === 'string' ? chunk.error : chunk.error.message)
    isFinished ||= Boolean(chunk.choices?.[0]?.finish_reason)
    yield chunk
  }
  if (!isFinished) throw new Error('The response ended before the model finished.')
}

/** @param {ReadableStream<BufferSource>} body */
async function* linesOf(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (rest + read.value).split('\n')
    rest = lines.pop() ?? ''
    yield* lines
  }
  yield rest
}
