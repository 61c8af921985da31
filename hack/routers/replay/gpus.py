"""How long a forward pass takes, and how large the cache is. Nothing else of an engine is a model."""

from collections.abc import Callable
from typing import NamedTuple

CHUNK_TOKENS = 8192
"""The most that a pass computes: vLLM's --max-num-batched-tokens."""


class Batch(NamedTuple):
    prefill: int = 0
    """The tokens of prompts that the pass computes."""
    attended: float = 0
    """The sum of their positions."""
    context: int = 0
    """The tokens so far of the sequences that it decodes."""


class HostCache(NamedTuple):
    """The KV cache that an engine offloads to host memory."""

    gib: float
    """vLLM's --kv-offloading-size."""
    token_bytes: int
    bytes_per_second: float
    """The speed of copies in each direction, for all GPUs of the engine together."""


class GPU(NamedTuple):
    name: str
    cache_tokens: int
    seconds: Callable[[Batch], float]
    host_cache: HostCache | None = None

    def prefill_speed(self) -> float:
        """In tokens a second, for a full chunk at the start of a prompt."""
        return CHUNK_TOKENS / self.seconds(Batch(prefill=CHUNK_TOKENS, attended=CHUNK_TOKENS**2 / 2))


def _mocker(batch: Batch) -> float:
    """The default curves of Dynamo's mocker, in which decoding depends on the share of the cache that is in use."""
    used = batch.context / LARGE_CACHE.cache_tokens
    prefill = 4.209989e-7 * batch.prefill**2 + 1.518344e-2 * batch.prefill + 16.50142 if batch.prefill else 0
    decode = 5.74 + 54.01 * min(1, used) - 25.74 * min(1, used) ** 2 if batch.context else 0
    return (prefill + decode) / 1000


def _dense_32b(batch: Batch) -> float:
    """A roofline for a dense 32B model on two H100s. A chunk runs at the 15,928 tokens a second that llm-d reports."""
    return max(0.012, batch.prefill * 54.2e-6) + batch.attended * 2.1e-9 + batch.context * 43e-9


def _flat(batch: Batch) -> float:
    """The times for which Gangway 0.4.0 was tuned: a later token costs the same at any load."""
    return max(0.025, batch.prefill * 0.1e-3)


LARGE_CACHE = GPU("mocker", 1_048_576, _mocker)
DENSE_32B = GPU("32b", 300_800, _dense_32b)
SMALL_CACHE = GPU("flat", 512_000, _flat)
