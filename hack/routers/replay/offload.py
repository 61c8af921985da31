"""The command behind make bench-offload. It compares sizes of the KV cache in host memory, behind Gangway's proxy."""

import argparse
import logging
import re
import statistics
import subprocess
import sys
from pathlib import Path

from replay import runner
from replay.gpus import DENSE_32B, GPU, HostCache
from replay.jobs import Job
from replay.results import Figures, Results
from replay.routers import GANGWAY, all_routers
from replay.scenarios import MODERATE, Scenario
from replay.site import ROOT
from replay.trace import BadTraceError
from replay.workload import Traffic

ENGINES = 4
TOKEN_BYTES = 64 * 8 * 128 * 2 * 2
"""QwQ-32B has 64 layers with 8 KV heads of 128 numbers, and stores keys and values in 16 bits."""
BYTES_PER_SECOND = 2 * 25e9
"""Each of the two GPUs copies its half at 25 GB/s, which is about 40% of the nominal speed of PCIe 5.0 x16."""
MANIFEST = ROOT / "cmd/kubectl-gangway/internal/serve/testdata/kv-offload.yaml"
"""The output of kubectl gangway serve --kv-offload=auto for QwQ-32B on two H100s."""


def with_host_cache(gpu: GPU, gib: int) -> GPU:
    if gib == 0:
        return gpu
    return gpu._replace(name=f"{gpu.name}+{gib}GiB", host_cache=HostCache(gib, TOKEN_BYTES, BYTES_PER_SECOND))


def _sizes(text: str) -> list[int]:
    sizes = text.split()
    if not sizes or not all(size == "auto" or size.isdecimal() for size in sizes):
        raise argparse.ArgumentTypeError(f"{text!r} is invalid: use whole numbers of GiB or auto, such as '0 16 auto'")
    return [_automatic_size() if size == "auto" else int(size) for size in sizes]


def _automatic_size() -> int:
    return int(re.findall(r"--kv-offloading-size=(\d+)", MANIFEST.read_text())[0])


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="make bench-offload", usage="see docs/performance.md#kv-cache-offloading")
    parser.add_argument("--trace", type=Path, nargs="*", default=[])
    parser.add_argument("--sizes", type=_sizes, default="0 16 auto")
    parser.add_argument("--use", choices=["tuning", "held"], default="held")
    parser.add_argument("--seeds", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--results", type=Path, required=True)
    return parser.parse_args()


def _row(gib: int, jobs: list[Job], seeds: list[Figures]) -> str:
    mean = Figures(*map(statistics.fmean, zip(*seeds, strict=True)))
    each = " ".join(f"{seed.first_token:.3f}" for seed in seeds)
    return (
        f"{jobs[0].source}, {gib} GiB: mean TTFT {mean.first_token:.3f} s ({each}), p99 {mean.first_token_p99:.2f} s, "
        f"response time {mean.whole_answer:.2f} s, cached {mean.hits:.1%}"
    )


def main() -> int:
    arguments = _arguments()
    logging.disable(logging.WARNING)  # vLLM warns about everything that it would need to run a model.
    results = Results(arguments.results)
    router = next(router for router in all_routers(simulated_clock=True) if router.name == GANGWAY)
    held_out, rows = arguments.use == "held", []
    for trace in arguments.trace or [None]:
        for gib in arguments.sizes:
            traffic = Traffic("chat", held_out, with_host_cache(DENSE_32B, gib), MODERATE, engines=ENGINES)
            scenario = Scenario(f"{gib} GiB", traffic)
            rows.append((gib, [Job(scenario, router, seed, trace, None) for seed in range(1, arguments.seeds + 1)]))
    missing = [job for _, jobs in rows for job in jobs if not results.get(job.key)]
    if failed := runner.run_all(missing, results, at_once=1):
        print(f"error: {failed} jobs have failed (above); the same command tries them again", file=sys.stderr)
        return 1
    for gib, jobs in rows:
        print(_row(gib, jobs, [figures for job in jobs if (figures := results.get(job.key))]))
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (BadTraceError, subprocess.CalledProcessError) as error:
        sys.exit(f"error: {error}")
    except KeyboardInterrupt:
        sys.exit("interrupted; the same command continues")
