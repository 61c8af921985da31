import os
import tempfile
import time
from pathlib import Path

from vllm.v1.core.sched.output import SchedulerOutput
from vllm.v1.outputs import ModelRunnerOutput
from vllm.v1.worker.cpu_worker import CPUWorker

# The time of each step, and so of each token. It makes streams as slow as those of a large model, at no cost.
STEP_SECONDS = float(os.environ.get("PLAINCPU_STEP_SECONDS", "0"))


class Worker(CPUWorker):
    distributed_init_method: str

    def init_device(self) -> None:
        # A rendezvous over TCP would listen on all addresses.
        port = self.distributed_init_method.rsplit(":", 1)[1]
        self.distributed_init_method = Path(tempfile.gettempdir(), f"plaincpu-{os.getppid()}-{port}").as_uri()
        # Binding threads to cores needs compiled code.
        os.environ["VLLM_CPU_OMP_THREADS_BIND"] = "|".join(["all"] * self.parallel_config.world_size_across_dp)
        if self.vllm_config.kv_transfer_config:
            from vllm.distributed.kv_transfer.kv_connector.v1 import nixl_connector

            # "cuda" is the default of kv_buffer_device, with which the connector reads the cache itself, not a copy.
            nixl_connector._NIXL_SUPPORTED_XPUS["cpu"] = ("cuda",)
        super().init_device()  # type: ignore[no-untyped-call]

    def execute_model(self, scheduler_output: SchedulerOutput) -> ModelRunnerOutput | None:
        time.sleep(STEP_SECONDS)
        if self.vllm_config.kv_transfer_config:
            # vLLM's metrics count each token of a prompt as computed, also one that came from another server.
            for new in scheduler_output.scheduled_new_reqs:
                total, present = len(new.prompt_token_ids), new.num_computed_tokens
                print(f"{new.req_id}: {total} prompt tokens, {present} present, {total - present} computed", flush=True)
        return super().execute_model(scheduler_output)
