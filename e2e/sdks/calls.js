// Makes calls with the SDKs of OpenAI and Anthropic. It reads them as JSON, and prints their results.
// The package e2e/internal/sdks runs it, and describes both formats.
import dns from "node:dns";
import { json } from "node:stream/consumers";
import Anthropic from "@anthropic-ai/sdk";
import OpenAI from "openai";

// fetch cannot set the header Host, so the name leads to the address.
const addresses = new Map(), lookup = dns.lookup;
dns.lookup = (name, ...rest) => lookup(addresses.get(name), ...rest);

async function ask({ address, host, api, body, stream, noHelper }, events) {
  const [ip, port] = address.split(":");
  addresses.set(host || ip, ip);
  const url = `http://${host || ip}:${port}`, options = { apiKey: "none", maxRetries: 0 };
  const gpt = new OpenAI({ baseURL: `${url}/v1`, ...options }), claude = new Anthropic({ baseURL: url, ...options });
  const resource = { chat: gpt.chat.completions, completions: gpt.completions, responses: gpt.responses, messages: claude.messages }[api];
  if (!stream) {
    return resource.create(body);
  }
  const note = (event) => events.push(structuredClone(event));
  switch (noHelper ? "" : api) {
    case "chat":
      return resource.stream(body).on("chunk", note).finalChatCompletion();
    case "responses":
      return resource.stream(body).on("event", note).finalResponse();
    case "messages":
      return resource.stream(body).on("streamEvent", note).finalMessage();
  }
  for await (const chunk of await resource.create({ ...body, stream })) {
    note(chunk);
  }
}

async function result(call) {
  const events = [];
  try {
    return { whole: await ask(call, events), events };
  } catch (e) {
    // Anthropic's SDK puts the header Request-Id into e.message, and only the Gateway sends one.
    return { events, error: e.constructor.name, status: e.status, details: JSON.stringify(e.error) ?? e.message };
  }
}

const calls = Object.entries(await json(process.stdin));
console.log(JSON.stringify(Object.fromEntries(await Promise.all(calls.map(async ([name, call]) => [name, await result(call)])))));
