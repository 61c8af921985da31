"""Copies blocks of the cache for --kv-offloading-size, where vLLM has only copies between a GPU and its host.

What is offloaded, where it is kept and when it comes back is vLLM's own decision.
"""

import ctypes
from collections.abc import Sequence

import numpy as np
from vllm.v1.kv_offload.cpu.engines.base import CopyBatch, CopyEngine, CopyStream
from vllm.v1.kv_offload.cpu.platforms.base import DeviceRuntime, RuntimeCapabilities


class Stream(CopyStream):
    """Copies at once, so there is never anything to wait for or to abort."""

    def submit(self, batch: CopyBatch, num_ops: int) -> None:
        for i in range(num_ops):
            ctypes.memmove(int(batch.dst_ptrs[i]), int(batch.src_ptrs[i]), int(batch.sizes[i]))

    def done(self) -> bool:
        return True

    def elapsed_seconds(self) -> None: ...
    def wait_for_compute(self) -> None: ...
    def make_compute_wait(self) -> None: ...
    def wait_for(self, previous: CopyStream) -> None: ...
    def synchronize(self) -> None: ...
    def abort(self) -> None: ...


class Engine(CopyEngine):
    def __init__(self, device_to_cpu: bool) -> None:
        self.device_to_cpu = device_to_cpu

    def new_stream(self) -> CopyStream:
        return Stream()

    def new_batch(self, num_ops: int) -> CopyBatch:
        return CopyBatch(np.empty(num_ops, np.uint64), np.empty(num_ops, np.uint64), np.empty(num_ops, np.int64))


class Runtime(DeviceRuntime):
    # As with a GPU, the offloaded blocks are in /dev/shm.
    capabilities = RuntimeCapabilities(cpu_offload=True, shared_region=True)

    def create_copy_engine(
        self, *, device_to_cpu: bool, host_memory_is_pinned: bool, page_sizes: Sequence[int]
    ) -> CopyEngine:
        return Engine(device_to_cpu)
