"""Gangway: delay SIGTERM until vLLM has no open requests."""

import http.client
import os
import sys
import time

OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
WORK = (
    "vllm:generation_tokens_total",
    "vllm:prompt_tokens_total",
    "vllm:kv_cache_usage_perc",
    "vllm:gpu_cache_usage_perc",
)


def read_metrics(port: int) -> list[str]:
    server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
    server.request("GET", "/metrics")
    return server.getresponse().read().decode().splitlines()


def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
    deadline = time.monotonic() + max_seconds
    time.sleep(min_seconds)
    last_work, last_progress = None, time.monotonic()
    while time.monotonic() < min(deadline, last_progress + frozen_seconds):
        try:
            lines = read_metrics(port)
        except ConnectionRefusedError:
            return  # It still loads, or has ended.
        except (OSError, http.client.HTTPException):
            time.sleep(1)  # It may only be busy.
            continue
        time.sleep(1)  # This also lets the last tokens reach their clients.
        if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
            return
        work = [line for line in lines if line.startswith(WORK)]
        if work != last_work:
            last_work, last_progress = work, time.monotonic()


drain(*map(int, sys.argv[1:]))
