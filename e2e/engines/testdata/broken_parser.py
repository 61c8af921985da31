"""A reasoning parser with a bug. vLLM stays healthy with it, but fails each request after generating a token."""

from typing import NoReturn

from vllm.reasoning import ReasoningParserManager
from vllm.reasoning.identity_reasoning_parser import IdentityReasoningParser


class BrokenParser(IdentityReasoningParser):  # type: ignore[misc]
    def is_reasoning_end(self, *_args: object, **_kwargs: object) -> bool:
        return False

    def extract_reasoning(self, *_args: object, **_kwargs: object) -> NoReturn:
        raise RuntimeError

    def extract_reasoning_streaming(self, *_args: object, **_kwargs: object) -> NoReturn:
        raise RuntimeError


ReasoningParserManager.register_module("broken", module=BrokenParser)
