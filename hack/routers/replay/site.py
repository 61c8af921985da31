"""What the routers find: the addresses of a job's own network, and what the engines tell them."""

from dataclasses import dataclass
from pathlib import Path

from replay.gpus import GPU
from replay.scenarios import Layout
from replay.workload import ENGINES

ROOT = Path(__file__).resolve().parents[3]

PAGE_TOKENS = 64
"""vLLM's --block-size. A block is that of a trace here."""

CONTROL_PLANE = "127.0.0.1:18080"


@dataclass
class Stats:
    """The values of an engine's metrics."""

    running: int = 0
    waiting: int = 0
    cache_usage: float = 0
    prompt_tokens: int = 0
    cached_tokens: int = 0
    output_tokens: int = 0
    answers: int = 0
    preemptions: int = 0


@dataclass(frozen=True)
class Site:
    gpu: GPU
    layout: Layout
    engines: int = ENGINES

    @property
    def ports(self) -> list[str]:
        return [f"127.0.1.{number + 1}:8000" for number in range(self.engines // self.layout.ranks)]


def events_port(engine: int) -> int:
    """Where an engine publishes its KV events."""
    return 5600 + engine
