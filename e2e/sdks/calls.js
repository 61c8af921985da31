// calls.js ADDRESS HOST: calls the model llm with the SDKs of OpenAI and Anthropic, and prints the results as JSON.
// calls.py makes the same calls.
import dns from "node:dns";
import Anthropic from "@anthropic-ai/sdk";
import OpenAI from "openai";

const [address, host] = process.argv.slice(2);
const [ip, port] = address.split(":");

// fetch cannot set the header Host, so the name leads to the address.
const lookup = dns.lookup;
dns.lookup = (_name, ...rest) => lookup(ip, ...rest);

const options = { apiKey: "none", maxRetries: 0 };
const gpt = new OpenAI({ baseURL: `http://${host}:${port}/v1`, ...options });
const claude = new Anthropic({ baseURL: `http://${host}:${port}`, ...options });

const model = "llm", prompt = "hello", tokens = 4;
const conversation = { model, messages: [{ role: "user", content: prompt }], max_tokens: tokens };
const completionRequest = { model, prompt, max_tokens: tokens };
const responseRequest = { model, input: prompt, max_output_tokens: tokens };
const streamed = { stream: true, stream_options: { include_usage: true } };

function answer(text, usage) {
  return { text, inputTokens: usage.prompt_tokens ?? usage.input_tokens, outputTokens: usage.completion_tokens ?? usage.output_tokens };
}

function ofChoices({ choices, usage }) {
  return answer(choices[0].text ?? choices[0].message.content, usage);
}

async function ofChunks(chunks) {
  let text = "", usage;
  for await (const chunk of chunks) {
    text += chunk.choices.map((c) => c.text ?? c.delta.content ?? "").join("");
    usage = chunk.usage;
  }
  return answer(text, usage);
}

async function ofEvents(events) {
  let text = "", usage;
  for await (const event of events) {
    text += event.type === "response.output_text.delta" ? event.delta : "";
    usage = event.response?.usage;
  }
  return answer(text, usage);
}

const ofResponse = (r) => answer(r.output_text, r.usage);
const ofMessage = (m) => answer(m.content.map((block) => block.text).join(""), m.usage);
// Anthropic's SDK puts the header Request-Id into e.message, and only the Gateway sends one.
const ofError = (e) => ({ error: e.constructor.name, status: e.status, text: JSON.stringify(e.error) });

const chat = (more) => gpt.chat.completions.create({ ...conversation, ...more }).then(ofChoices);
const streamedChat = (more) => gpt.chat.completions.create({ ...conversation, ...streamed, ...more }).then(ofChunks);
const message = (more) => claude.messages.create({ ...conversation, ...more }).then(ofMessage);
const streamedMessage = (more) => claude.messages.stream({ ...conversation, ...more }).finalMessage().then(ofMessage);
const refusal = (call) => call({ model: "absent" }).catch(ofError);

console.log(JSON.stringify({
  "chat": await chat(),
  "chat, streamed": await streamedChat(),
  "completion": await gpt.completions.create(completionRequest).then(ofChoices),
  "completion, streamed": await gpt.completions.create({ ...completionRequest, ...streamed }).then(ofChunks),
  "response": await gpt.responses.create(responseRequest).then(ofResponse),
  "response, streamed": await ofEvents(gpt.responses.stream(responseRequest)),
  "message": await message(),
  "message, streamed": await streamedMessage(),
  "refused chat": await refusal(chat),
  "refused chat, streamed": await refusal(streamedChat),
  "refused message": await refusal(message),
  "refused message, streamed": await refusal(streamedMessage),
}));
