"""NIXL's API for Python lets its progress thread poll without a pause, which takes a whole core for each engine."""

import sys
from typing import Protocol

from vllm.distributed import nixl_utils

# The thread still wakes at once when data arrives.
PAUSE_MICROSECONDS = 10_000


class AgentConfig(Protocol):
    pthrDelay: int  # noqa: N815


def let_idle_agents_sleep() -> None:
    # vLLM must be the one that imports NIXL, because it sets variables for it first.
    bindings = sys.modules[nixl_utils.NixlWrapper.__module__].nixlBind
    new_agent = bindings.nixlAgent

    def with_pause(name: str, config: AgentConfig) -> object:
        config.pthrDelay = PAUSE_MICROSECONDS
        return new_agent(name, config)

    bindings.nixlAgent = with_pause
