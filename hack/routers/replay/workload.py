"""Turns traffic into the calls of one run: at a given load, and with the size of their text."""

import functools
import random
from collections import OrderedDict
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Literal

from replay import generated, trace
from replay.gpus import GPU, Batch
from replay.trace import BLOCK_TOKENS, Call

ENGINES = 8
REQUESTS = 3000


@dataclass(frozen=True)
class Traffic:
    kind: Literal["chat", "sharing"]
    """A trace takes the place of the generated chats."""
    held_out: bool
    """Constants are not to be chosen with it. It is from the second half of a trace, or from other seeds."""
    gpu: GPU
    load: float
    """The share of the engines' time that it needs with full batches and one common cache."""
    mixed_text: bool = False
    """A token has 2 to 6 bytes, depending on the conversation, instead of 4."""
    engines: int = ENGINES
    """With fewer engines, the run has proportionally fewer requests."""


@dataclass(frozen=True)
class Workload:
    calls: list[Call]
    """The first arrives at 0."""
    bytes_per_token: dict[int, float]
    """By block."""

    @property
    def warm_up(self) -> int:
        """So many calls fill the caches, and do not count."""
        return len(self.calls) // 6

    @property
    def mean_gap(self) -> float:
        return self.calls[-1].at / len(self.calls)


_read_once = functools.cache(trace.read)


@functools.cache
def prepare(traffic: Traffic, file: Path | None, seed: int) -> Workload:
    requests = REQUESTS * traffic.engines // ENGINES
    if traffic.kind == "chat" and file:
        whole = _read_once(file)
        half = whole[len(whole) // 2 :] if traffic.held_out else whole[: len(whole) // 2]
        calls = trace.spread_over_ticks(half[:requests], seed)
    else:
        kind = generated.Users.chat if traffic.kind == "chat" else generated.Users.sharing
        calls = generated.generate(kind, f"{seed} {traffic.held_out}", requests)
    duration = _least_seconds(calls, traffic.gpu, traffic.engines) / traffic.engines / traffic.load
    start, stretch = calls[0].at, duration / (calls[-1].at - calls[0].at)
    calls = [replace(call, at=(call.at - start) * stretch) for call in calls]
    return Workload(calls, _bytes_per_token(calls, (2, 6) if traffic.mixed_text else (4, 4), seed))


def _least_seconds(calls: list[Call], gpu: GPU, engines: int) -> float:
    """Estimates the time of all engines together, so that any trace can be replayed at the same load."""
    cache: OrderedDict[int, None] = OrderedDict()
    uncached = context = 0
    for call in calls:
        uncached += max(0, call.prompt_tokens - BLOCK_TOKENS * sum(block in cache for block in call.blocks))
        context += call.prompt_tokens * call.output_tokens
        for block in reversed(call.blocks):
            cache[block] = cache.pop(block, None)
        while len(cache) * BLOCK_TOKENS > engines * gpu.cache_tokens:
            cache.popitem(last=False)
    return uncached / gpu.prefill_speed() + context / gpu.cache_tokens * gpu.seconds(Batch(context=gpu.cache_tokens))


def _bytes_per_token(calls: list[Call], bounds: tuple[int, int], seed: int) -> dict[int, float]:
    """A conversation keeps its language. A call that shares no more than the first block begins a new one."""
    chance = random.Random(seed)
    sizes: dict[int, float] = {}
    for call in calls:
        known = [block for block in call.blocks[1:] if block in sizes]
        size = sizes[known[-1]] if known else chance.uniform(*bounds)
        for block in call.blocks:
            sizes.setdefault(block, size)
    return sizes
