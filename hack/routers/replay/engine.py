"""vLLM's real scheduler, without a model. Batching, chunked prefill, the prefix cache and preemption are vLLM's."""

import functools
import itertools
import os
from array import array
from collections.abc import Iterator
from typing import Any, NamedTuple

import torch
from vllm.config import CacheConfig, DeviceConfig, KVEventsConfig, ModelConfig, SchedulerConfig, VllmConfig
from vllm.sampling_params import SamplingParams
from vllm.v1 import kv_cache_interface as kv
from vllm.v1.core.sched.scheduler import Scheduler
from vllm.v1.core.single_type_kv_cache_manager import FullAttentionManager
from vllm.v1.outputs import ModelRunnerOutput
from vllm.v1.request import Request
from vllm.v1.structured_output import StructuredOutputManager

from replay import host_cache, site
from replay.gpus import CHUNK_TOKENS, GPU, Batch
from replay.site import PAGE_TOKENS
from replay.trace import BLOCK_TOKENS, MAX_TOKENS, Call

_OUTPUT_TOKEN = 0


class FirstToken(NamedTuple):
    call: int
    cached_tokens: int


class End(NamedTuple):
    call: int


@functools.cache
def model_config() -> ModelConfig:
    """The scheduler needs that of any model. It takes seconds to make, so jobs inherit it."""
    os.environ["VLLM_ALLOW_LONG_MAX_MODEL_LEN"] = "1"
    model = str(site.ROOT / "bin/vllm/models/random")
    return ModelConfig(model=model, skip_tokenizer_init=True, max_model_len=MAX_TOKENS)


def _new_scheduler(gpu: GPU, events_address: str | None) -> Scheduler:
    events = events_address and KVEventsConfig(enable_kv_cache_events=True, publisher="zmq", endpoint=events_address)
    host_gib, token_bytes = (gpu.host_cache.gib, gpu.host_cache.token_bytes) if gpu.host_cache else (None, 8)
    config = VllmConfig(
        model_config=model_config(),
        device_config=DeviceConfig("cpu"),
        kv_events_config=events,
        kv_transfer_config=host_cache.connector_config() if gpu.host_cache else None,
        cache_config=CacheConfig(block_size=PAGE_TOKENS, enable_prefix_caching=True, kv_offloading_size=host_gib),
        scheduler_config=SchedulerConfig(
            max_num_seqs=1024,
            max_num_batched_tokens=CHUNK_TOKENS,
            max_model_len=MAX_TOKENS,
            enable_chunked_prefill=True,
            is_encoder_decoder=False,
            async_scheduling=False,
        ),
    )
    pages = gpu.cache_tokens // PAGE_TOKENS
    config.cache_config.num_gpu_blocks, config.cache_config.kv_cache_size_tokens = pages, gpu.cache_tokens
    layer = kv.AttentionSpec(block_size=PAGE_TOKENS, num_kv_heads=1, head_size=token_bytes // 8, dtype=torch.float32)
    manager = kv.ManagerConfig(FullAttentionManager, FullAttentionManager.Params())
    cache = kv.KVCacheConfig(pages, [], [kv.KVCacheGroup({"layer": layer}, manager, PAGE_TOKENS)])
    cache.pipeline_stages = (kv.KVCacheStage(layer.page_size_bytes, frozenset({"layer"})),)
    cache.global_kv_cache_groups = tuple(cache.kv_cache_groups)
    return Scheduler(config, cache, StructuredOutputManager(config), PAGE_TOKENS)


def _hash_of(owner: int, page: int) -> bytes:
    """A block's number already stands for its whole prefix, so no token needs to be read."""
    return ((owner << 16 | page) * 0x9E3779B97F4A7C15 % 2**64).to_bytes(8)


@functools.cache
def _hashes_of_block(block: int, index: int) -> list[bytes]:
    pages = BLOCK_TOKENS // PAGE_TOKENS
    return [_hash_of(block, page) for page in range(index * pages, (index + 1) * pages)]


def _new_request(number: int, call: Call) -> Request:
    def hash_new_pages(request: Request) -> list[bytes]:
        if request.num_tokens > call.prompt_tokens:
            pages = range(len(request.block_hashes), request.num_tokens // PAGE_TOKENS)
            return [_hash_of(-1 - number, page) for page in pages]
        of_blocks = map(_hashes_of_block, call.blocks, itertools.count())
        of_prompt = list(itertools.chain.from_iterable(of_blocks))
        return of_prompt[len(request.block_hashes) : call.prompt_tokens // PAGE_TOKENS]

    tokens = array("i")
    for block in call.blocks:
        tokens += array("i", [block + 1]) * BLOCK_TOKENS  # As in ../wire/selector.go.
    del tokens[call.prompt_tokens :]
    sampling = SamplingParams(max_tokens=call.output_tokens, ignore_eos=True)
    return Request(str(number), tokens, sampling, None, arrival_time=call.at, block_hasher=hash_new_pages)


class Engine:
    """It has no clock. The caller lets the time of each pass go by, and then ends the pass.

    Most passes only decode the same sequences as the pass before. Each has its own time, but the scheduler hears of
    up to max_repeats of them at once, which saves most of the benchmark's CPU time.
    """

    def __init__(self, gpu: GPU, events_address: str | None = None, max_repeats: int = PAGE_TOKENS) -> None:
        self._gpu, self._max_repeats = gpu, max_repeats
        self._scheduler = _new_scheduler(gpu, events_address)
        self._copier = host_cache.Worker(gpu.host_cache) if gpu.host_cache else None
        self._arrived: list[Request] = []
        self._scheduled: Any = None
        self._context = self._repeats = self._possible_repeats = 0
        self.stats = site.Stats()

    @property
    def is_busy(self) -> bool:
        return self._scheduled is not None

    @property
    def open_requests(self) -> int:
        return len(self._arrived) + len(self._scheduler.requests)

    def cache_labels(self, ranks: int) -> dict[str, str]:
        """Returns those of vllm:cache_config_info. An API server adds up its ranks' blocks, but not their tokens."""
        config = self._scheduler.cache_config
        return {**config.metrics_info(), "num_gpu_blocks": str(ranks * config.num_gpu_blocks)}

    def accept(self, number: int, call: Call) -> None:
        self._arrived.append(_new_request(number, call))

    def flush_events(self) -> None:
        """Waits for the thread that publishes KV events, which in life is far quicker than the next request."""
        self._scheduler.kv_event_publisher._event_queue.join()

    def begin_pass(self) -> float | None:
        """Returns its seconds, or None if there is nothing to do."""
        scheduler = self._scheduler
        if self._scheduled is not None:
            seconds = self._gpu.seconds(Batch(context=self._context + self._repeats * len(scheduler.running)))
            if self._copier:
                self._copier.repeat_pass(seconds)
            return seconds
        for request in self._arrived:
            scheduler.add_request(request)
        self._arrived.clear()
        if not (scheduler.has_requests() if self._copier else scheduler.has_unfinished_requests()):
            return None
        self._scheduled = scheduler.schedule()
        self.stats.preemptions += len(self._scheduled.preempted_req_ids or ())
        batch = self._batch()
        self._context, self._repeats, self._possible_repeats = batch.context, 0, 0
        if batch.context and not batch.prefill and not scheduler.get_request_counts()[1]:
            tokens_left = min(request.max_tokens - request.num_output_tokens for request in scheduler.running)
            self._possible_repeats = min(self._max_repeats, tokens_left - 1)
        seconds = max(1e-3, self._gpu.seconds(batch) if any(batch) else 0)  # An empty pass only polls for copies.
        return self._copier.begin_pass(self._scheduled.kv_connector_metadata, seconds) if self._copier else seconds

    def _batch(self) -> Batch:
        prefill, attended, context = 0, 0.0, 0
        for name, tokens in self._scheduled.num_scheduled_tokens.items():
            request = self._scheduler.requests[name]
            computed = request.num_computed_tokens  # With those of this pass.
            if tokens == 1 and computed > request.num_prompt_tokens:
                context += computed
            else:
                prefill, attended = prefill + tokens, attended + tokens * (computed - tokens / 2)
        return Batch(prefill, attended, context)

    def end_pass(self) -> list[FirstToken | End]:
        if self._repeats < self._possible_repeats and not self._arrived:
            self._repeats += 1
            return []
        names, sampled = list(self._scheduled.num_scheduled_tokens), []
        for name in names:
            request = self._scheduler.requests[name]
            if self._repeats:
                request.append_output_token_ids([_OUTPUT_TOKEN] * self._repeats)
                request.num_computed_tokens += self._repeats
            sampled.append([_OUTPUT_TOKEN] if request.num_computed_tokens >= request.num_tokens else [])
        copies = self._copier.end_pass() if self._copier else None
        result = ModelRunnerOutput(req_ids=names, sampled_token_ids=sampled, kv_connector_output=copies)
        outputs = self._scheduler.update_from_output(self._scheduled, result)
        self._scheduled = None

        self.stats.running, self.stats.waiting = self._scheduler.get_request_counts()
        self.stats.cache_usage = self._scheduler.get_kv_cache_usage()
        self.stats.output_tokens += sum(map(len, sampled)) + self._repeats * len(names)
        return [event for client in outputs.values() for event in self._events(client.outputs)]

    def _events(self, outputs: list[Any]) -> Iterator[FirstToken | End]:
        for output in outputs:
            if output.prefill_stats is not None:
                self.stats.prompt_tokens += output.prefill_stats.num_prompt_tokens
                self.stats.cached_tokens += output.prefill_stats.num_cached_tokens
                yield FirstToken(int(output.request_id), output.prefill_stats.num_cached_tokens)
            if output.finish_reason is not None:
                self.stats.answers += 1
                yield End(int(output.request_id))
