import os
from typing import TYPE_CHECKING

import torch
from vllm.platforms.cpu import CpuPlatform

if TYPE_CHECKING:  # That module needs the platform.
    from vllm.config import VllmConfig


class PlainCpu(CpuPlatform):
    @property
    def supported_dtypes(self) -> list[torch.dtype]:
        return [torch.float32]  # With less precision, greedy answers would depend on the batch.

    @classmethod
    def get_attn_backend_cls(cls, *args: object, **kwargs: object) -> str:
        return "plaincpu.attention.Backend"

    @classmethod
    def check_and_update_config(cls, vllm_config: "VllmConfig") -> None:
        if vllm_config.parallel_config.worker_cls == "auto":
            vllm_config.parallel_config.worker_cls = "plaincpu.worker.Worker"
        vllm_config.compilation_config.level = 0  # No torch.compile.
        vllm_config.compilation_config.custom_ops = ["none"]  # The PyTorch form of each layer.
        super().check_and_update_config(vllm_config)
        vllm_config.cache_config.cpu_kvcache_space_bytes = 32 << 20  # vLLM's own variable counts whole GiB.
        # As on a GPU. A spawned engine would import everything again.
        os.environ["VLLM_WORKER_MULTIPROC_METHOD"] = "fork"
