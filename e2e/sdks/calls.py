"""calls.py ADDRESS HOST: calls the model llm with the SDKs of OpenAI and Anthropic, and prints the results as JSON.

calls.js makes the same calls.
"""

import json
import sys
from collections.abc import Callable
from typing import TypedDict

import anthropic
import openai

MODEL, PROMPT, TOKENS = "llm", "hello", 4


class Result(TypedDict, total=False):
    text: str
    inputTokens: int
    outputTokens: int
    error: str
    status: int


def answer(text: str | None, input_tokens: int, output_tokens: int) -> Result:
    return {"text": text or "", "inputTokens": input_tokens, "outputTokens": output_tokens}


def counted(text: str | None, usage: openai.types.CompletionUsage | None) -> Result:
    assert usage
    return answer(text, usage.prompt_tokens, usage.completion_tokens)


def chat(model: str = MODEL) -> Result:
    r = gpt.chat.completions.create(model=model, messages=[{"role": "user", "content": PROMPT}], max_tokens=TOKENS)
    return counted(r.choices[0].message.content, r.usage)


def streamed_chat(model: str = MODEL) -> Result:
    chunks = list(
        gpt.chat.completions.create(
            model=model,
            messages=[{"role": "user", "content": PROMPT}],
            max_tokens=TOKENS,
            stream=True,
            stream_options={"include_usage": True},
        )
    )
    return counted("".join(c.delta.content or "" for chunk in chunks for c in chunk.choices), chunks[-1].usage)


def completion() -> Result:
    r = gpt.completions.create(model=MODEL, prompt=PROMPT, max_tokens=TOKENS)
    return counted(r.choices[0].text, r.usage)


def streamed_completion() -> Result:
    chunks = list(
        gpt.completions.create(
            model=MODEL, prompt=PROMPT, max_tokens=TOKENS, stream=True, stream_options={"include_usage": True}
        )
    )
    return counted("".join(c.text for chunk in chunks for c in chunk.choices), chunks[-1].usage)


def response() -> Result:
    r = gpt.responses.create(model=MODEL, input=PROMPT, max_output_tokens=TOKENS)
    assert r.usage
    return answer(r.output_text, r.usage.input_tokens, r.usage.output_tokens)


def streamed_response() -> Result:
    text, usage = "", None
    with gpt.responses.stream(model=MODEL, input=PROMPT, max_output_tokens=TOKENS) as events:
        for event in events:
            if event.type == "response.output_text.delta":
                text += event.delta
            elif event.type == "response.completed" or event.type == "response.incomplete":
                usage = event.response.usage
    assert usage
    return answer(text, usage.input_tokens, usage.output_tokens)


def of_message(m: anthropic.types.Message) -> Result:
    text = "".join(block.text for block in m.content if block.type == "text")
    return answer(text, m.usage.input_tokens, m.usage.output_tokens)


def message(model: str = MODEL) -> Result:
    m = claude.messages.create(model=model, messages=[{"role": "user", "content": PROMPT}], max_tokens=TOKENS)
    return of_message(m)


def streamed_message(model: str = MODEL) -> Result:
    with claude.messages.stream(model=model, messages=[{"role": "user", "content": PROMPT}], max_tokens=TOKENS) as s:
        return of_message(s.get_final_message())


def refusal(call: Callable[[str], Result]) -> Result:
    try:
        return call("absent")
    except (openai.APIStatusError, anthropic.APIStatusError) as e:
        # Anthropic's SDK puts the header Request-Id into e.message, and only the Gateway sends one.
        return {"error": type(e).__name__, "status": e.status_code, "text": json.dumps(e.body)}


address, host = sys.argv[1:]
headers = {"Host": host}
gpt = openai.OpenAI(base_url=f"http://{address}/v1", api_key="none", max_retries=0, default_headers=headers)
claude = anthropic.Anthropic(base_url=f"http://{address}", api_key="none", max_retries=0, default_headers=headers)
results = {
    "chat": chat(),
    "chat, streamed": streamed_chat(),
    "completion": completion(),
    "completion, streamed": streamed_completion(),
    "response": response(),
    "response, streamed": streamed_response(),
    "message": message(),
    "message, streamed": streamed_message(),
    "refused chat": refusal(chat),
    "refused chat, streamed": refusal(streamed_chat),
    "refused message": refusal(message),
    "refused message, streamed": refusal(streamed_message),
}
json.dump(results, sys.stdout)
