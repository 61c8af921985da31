"""Simulates the worker side of vLLM's OffloadingConnector. The real scheduler side decides what to copy and when."""

from typing import NamedTuple

from vllm.config import KVTransferConfig
from vllm.distributed.kv_transfer.kv_connector.v1.offloading import common
from vllm.v1.outputs import KVConnectorOutput

from replay.gpus import HostCache
from replay.site import PAGE_TOKENS
from replay.trace import BLOCK_TOKENS


def connector_config() -> KVTransferConfig:
    """Offloads whole blocks of a trace instead of pages, which saves CPU time. Prompts share only whole blocks."""
    return KVTransferConfig(kv_connector_extra_config={"block_size": BLOCK_TOKENS})


class _Copy(NamedTuple):
    end: float
    waiting_request: str | None
    """Only a load makes a request wait."""


class Worker:
    """Runs copies during the forward passes, one at a time in each direction. Time advances only with the passes."""

    def __init__(self, cache: HostCache) -> None:
        self._page_seconds = PAGE_TOKENS * cache.token_bytes / cache.bytes_per_second
        self._now = self._loads_end = self._stores_end = 0.0
        self._copies: dict[int, _Copy] = {}

    def begin_pass(self, jobs: common.OffloadingConnectorMetadata, seconds: float) -> float:
        """Starts the copies of a new batch. Returns the duration of the pass, including any wait for a copy."""
        for number, job in jobs.load_jobs.items():
            self._loads_end = max(self._loads_end, self._now) + len(job.dst_spec.block_ids) * self._page_seconds
            self._copies[number] = _Copy(self._loads_end, job.req_id)
        # The pass overwrites the blocks of flushed jobs, so it waits until they are stored.
        flushed = jobs.jobs_to_flush or set()
        self._store({number: job for number, job in jobs.store_jobs.items() if number in flushed})
        began = self._now
        self._now = max([began, *(self._copies[number].end for number in flushed if number in self._copies)]) + seconds
        self._store({number: job for number, job in jobs.store_jobs.items() if number not in flushed})
        return self._now - began

    def repeat_pass(self, seconds: float) -> None:
        self._now += seconds

    def end_pass(self) -> KVConnectorOutput:
        """Reports the copies that have finished."""
        finished = {number: copy for number, copy in self._copies.items() if copy.end <= self._now}
        for number in finished:
            del self._copies[number]
        return KVConnectorOutput(
            finished_recving={copy.waiting_request for copy in finished.values() if copy.waiting_request},
            kv_connector_worker_meta=common.OffloadingWorkerMetadata(dict.fromkeys(finished, 1)) if finished else None,
        )

    def _store(self, jobs: dict[int, common.TransferJob]) -> None:
        for number, job in jobs.items():
            self._stores_end = max(self._stores_end, self._now) + len(job.src_spec.block_ids) * self._page_seconds
            self._copies[number] = _Copy(self._stores_end, None)
