"""Makes calls with the SDKs of OpenAI and Anthropic. It reads them as JSON, and prints their results.

The package e2e/internal/sdks runs it, and describes both formats.
"""

import json
import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypedDict

import anthropic
import openai


class Call(TypedDict):
    address: str
    host: str
    api: str
    body: dict[str, Any]
    stream: bool
    noHelper: bool


class Result(TypedDict, total=False):
    whole: object
    events: list[object]
    error: str
    details: str
    status: int


# Each client would load the certificates of the machine, which takes longer than its call.
NO_TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)


def dump(value: Any) -> object:  # noqa: ANN401 (The SDKs have their own base classes.)
    return value.model_dump(mode="json", exclude_unset=True, warnings=False) if value else None


def options(call: Call) -> dict[str, Any]:
    return {"api_key": "none", "max_retries": 0, "default_headers": {"Host": call["host"] or call["address"]}}


def ask_openai(call: Call, events: list[object]) -> object:
    client = openai.DefaultHttpxClient(verify=NO_TLS)
    gpt = openai.OpenAI(base_url=f"http://{call['address']}/v1", http_client=client, **options(call))
    body = call["body"]
    apis: dict[str, Any] = {"chat": gpt.chat.completions, "completions": gpt.completions, "responses": gpt.responses}
    api = apis[call["api"]]
    if not call["stream"]:
        return api.create(**body)
    if call["noHelper"] or api is gpt.completions:
        events.extend(dump(event) for event in api.create(stream=True, **body))
        return None
    with api.stream(**body) as stream:
        read = list(stream)
    if api is gpt.responses:
        events.extend(dump(event) for event in read)
        return read[-1].response  # get_final_response refuses an answer that was cut, as get_final_completion does.
    events.extend(dump(event.chunk) for event in read if event.type == "chunk")
    return stream.current_completion_snapshot


def ask_anthropic(call: Call, events: list[object]) -> object:
    client = anthropic.DefaultHttpxClient(verify=NO_TLS)
    claude = anthropic.Anthropic(base_url=f"http://{call['address']}", http_client=client, **options(call))
    rest = dict(call["body"])
    required = {name: rest.pop(name) for name in ("model", "messages", "max_tokens")}
    if not call["stream"]:
        return claude.messages.create(**required, extra_body=rest)
    with claude.messages.stream(**required, extra_body=rest) as stream:
        # The helper adds events of its own, such as "text".
        events.extend(dump(event) for event in stream if event.type.startswith(("message_", "content_block_")))
        return stream.get_final_message()


def result(call: Call) -> Result:
    events: list[object] = []
    try:
        ask = ask_anthropic if call["api"] == "messages" else ask_openai
        return {"whole": dump(ask(call, events)), "events": events}
    except Exception as e:
        # Anthropic's SDK puts the header Request-Id into the message, and only the Gateway sends one.
        body = getattr(e, "body", None)
        details = json.dumps(body) if body else str(e)
        return {"events": events, "error": type(e).__name__, "details": details, "status": getattr(e, "status_code", 0)}


calls: dict[str, Call] = json.load(sys.stdin)
with ThreadPoolExecutor(len(calls)) as pool:
    json.dump(dict(zip(calls, pool.map(result, calls.values()), strict=True)), sys.stdout)
