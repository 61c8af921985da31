import os
import time

from vllm.platforms import PlatformEnum
from vllm.v1.core.sched.output import SchedulerOutput
from vllm.v1.kv_offload.cpu.platforms.factory import DeviceRuntimeFactory
from vllm.v1.worker import cpu_worker
from vllm.v1.worker.cpu_worker import CPUWorker

import plaincpu.mamba
import plaincpu.ops  # noqa: F401
from plaincpu.transfer import let_idle_agents_sleep

# The time of each step, and so of each token. It makes streams as slow as those of a large model, at no cost.
STEP_SECONDS = float(os.environ.get("PLAINCPU_STEP_SECONDS", "0"))

# vLLM wants a NUMA node for each data-parallel rank.
setattr(cpu_worker, "get_worker_memory_nodes", lambda _assigned: [0])  # noqa: B010

DeviceRuntimeFactory.register(PlatformEnum.CPU, "plaincpu.offload", "Runtime")


class Worker(CPUWorker):
    def init_device(self) -> None:
        if self.vllm_config.kv_transfer_config:
            let_idle_agents_sleep()
        if self.vllm_config.model_config.is_moe:
            from plaincpu import experts  # Other models need not wait for its imports.

            experts.install()
        super().init_device()  # type: ignore[no-untyped-call]

    def execute_model(self, scheduler_output: SchedulerOutput) -> object:
        time.sleep(STEP_SECONDS)
        if self.vllm_config.kv_transfer_config:
            # Unlike vLLM's metrics, the log outlasts a Pod.
            for new in scheduler_output.scheduled_new_reqs:
                total, present = len(new.prompt_token_ids), new.num_computed_tokens
                print(f"{new.req_id}: {total} prompt tokens, {present} present, {total - present} computed", flush=True)
        return super().execute_model(scheduler_output)
