"""Replays traffic through real routers to vLLM's real scheduler. docs/performance.md has the method.

A scenario gives the calls, and a job sends them through one router. The simulation keeps the clock and the engines.
The program in ../wire has the network: it starts the router, and is its client and the API of its engines.
"""

import sys

# vLLM would try to load its GPU kernels, which need Triton, and report that as an error. Its scheduler needs none.
sys.modules["vllm.third_party.triton_kernels"] = None  # type: ignore[assignment]
