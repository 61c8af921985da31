"""A plugin of SGLang with which a command line that was written for a GPU runs on a few shared cores."""

import os
import socket
import time
from typing import TYPE_CHECKING

import torch
from sglang.srt.plugins.hook_registry import HookRegistry, HookType
from uvicorn import Config

if TYPE_CHECKING:
    from sglang.srt.managers.scheduler import Scheduler

# The flags of the command line come after these, and so have priority.
CPU_FLAGS = [
    "--device=cpu",
    "--attention-backend=torch_native",
    "--dtype=float32",
    "--disable-overlap-schedule",
    # An idle scheduler would take a whole core, and the cache most of the machine's memory.
    "--sleep-on-idle",
    "--max-total-tokens=32768",
    # There is no RDMA.
    "--disaggregation-transfer-backend=mooncake_tcp",
    # Decode would size a pool by its cgroup, which it does not find in a Pod of the test node.
    "--disaggregation-decode-retraction-backup=cpu_tensor",
]

# The time of each step, and so of each token. It makes streams as slow as those of a large model, at no cost.
STEP_SECONDS = float(os.environ.get("PLAINCPU_STEP_SECONDS", "0"))


def add_cpu_flags(argv: list[str]) -> tuple[tuple[list[str]], dict[str, object]]:
    """Returns the arguments and the keyword arguments with which SGLang's parser is called instead."""
    return ([*CPU_FLAGS, *argv],), {}


def wait_for_step(*_args: object, **_kwargs: object) -> None:
    time.sleep(STEP_SECONDS)


def name_the_pod(_result: None, config: Config) -> None:
    """Makes each response name its Pod, as those of the stand-in do."""
    config.encoded_headers.append((b"x-served-by", socket.gethostname().encode()))


def scatter_the_cache(_result: bool, scheduler: "Scheduler", *_args: object, **_kwargs: object) -> None:
    """Leaves the free slots in no order, as many evictions do. No two tokens of a prompt are then neighbors."""
    allocator = scheduler.token_to_kv_pool_allocator
    order = torch.randperm(len(allocator.free_pages), generator=torch.Generator().manual_seed(1))
    allocator.free_pages = allocator.free_pages[order]


def register() -> None:
    """SGLang calls this in each of its processes."""
    HookRegistry.register("sglang.srt.server_args.prepare_server_args", add_cpu_flags, HookType.BEFORE)
    if STEP_SECONDS:
        HookRegistry.register("sglang.srt.managers.scheduler.Scheduler.run_batch", wait_for_step, HookType.BEFORE)
    if os.environ.get("PLAINCPU_FLUSH_SCATTERS"):
        HookRegistry.register("sglang.srt.managers.scheduler.Scheduler.flush_cache", scatter_the_cache, HookType.AFTER)
    if os.environ.get("PLAINCPU_SERVED_BY"):
        HookRegistry.register("uvicorn.Config.load", name_the_pod, HookType.AFTER)
